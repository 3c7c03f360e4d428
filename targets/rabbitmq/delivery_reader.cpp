#include "targets/rabbitmq/delivery_reader.hpp"

#include "targets/rabbitmq/field_table.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <utility>

namespace postrider::targets::rabbitmq {

namespace {

constexpr std::uint64_t max_message_size = std::uint64_t{512} << 20;

std::vector<header> read_header_table(field_cursor in) {
  auto out = read_field_table(in);
  // A quorum queue adds these, which would make a redelivery look new.
  std::erase_if(out, [](const header& one) {
    return one.name == "x-delivery-count" || one.name == "x-acquired-count";
  });
  return out;
}

/// AMQP specifies seconds, but publishers also write finer units.
std::chrono::milliseconds since_epoch(std::uint64_t timestamp) {
  constexpr std::uint64_t max_seconds = 100'000'000'000;
  if (timestamp < max_seconds)
    timestamp *= 1000;
  while (timestamp >= 1000 * max_seconds)
    timestamp /= 1000;
  return std::chrono::milliseconds{static_cast<std::int64_t>(timestamp)};
}

void read_properties(field_cursor& in, queue_message& out) {
  const auto flags = in.number<std::uint16_t>();
  const auto has = [flags](int flag) { return (flags & flag) != 0; };
  const auto text = [&](int flag, const char* name) {
    if (has(flag))
      out.properties.push_back({name, std::string{in.short_text()}});
  };
  const auto octet = [&](int flag, const char* name) {
    if (has(flag))
      out.properties.push_back(
          {name, std::to_string(in.number<std::uint8_t>())});
  };
  text(AMQP_BASIC_CONTENT_TYPE_FLAG, "content_type");
  text(AMQP_BASIC_CONTENT_ENCODING_FLAG, "content_encoding");
  if (has(AMQP_BASIC_HEADERS_FLAG))
    out.headers = read_header_table({in.take(in.number<std::uint32_t>())});
  octet(AMQP_BASIC_DELIVERY_MODE_FLAG, "delivery_mode");
  octet(AMQP_BASIC_PRIORITY_FLAG, "priority");
  text(AMQP_BASIC_CORRELATION_ID_FLAG, "correlation_id");
  text(AMQP_BASIC_REPLY_TO_FLAG, "reply_to");
  text(AMQP_BASIC_EXPIRATION_FLAG, "expiration");
  text(AMQP_BASIC_MESSAGE_ID_FLAG, "message_id");
  if (has(AMQP_BASIC_TIMESTAMP_FLAG))
    out.sent_at.emplace(since_epoch(in.number<std::uint64_t>()));
  text(AMQP_BASIC_TYPE_FLAG, "type");
  text(AMQP_BASIC_USER_ID_FLAG, "user_id");
  text(AMQP_BASIC_APP_ID_FLAG, "app_id");
}

void read_envelope(field_cursor& in, queue_message& out) {
  in.short_text(); // consumer tag
  out.ticket.position = in.number<std::int64_t>();
  in.take(1); // redelivered
  for (const auto* name : {"exchange", "routing_key"})
    out.properties.push_back({name, std::string{in.short_text()}});
}

} // namespace

bool delivery_reader::read(std::uint8_t type, std::string_view payload) {
  field_cursor in{payload};
  bool is_valid = false;
  if (type == AMQP_FRAME_METHOD
      && in.number<std::uint32_t>() == AMQP_BASIC_DELIVER_METHOD) {
    is_valid = std::exchange(next_, expecting::properties) == expecting::method;
    read_envelope(in, message_);
  } else if (type == AMQP_FRAME_HEADER) {
    in.take(2 + 2); // class, weight
    body_size_ = in.number<std::uint64_t>();
    is_valid = std::exchange(next_, expecting::body) == expecting::properties
               && body_size_ <= max_message_size;
    read_properties(in, message_);
  } else if (type == AMQP_FRAME_BODY) {
    message_.body += payload;
    is_valid = next_ == expecting::body && message_.body.size() <= body_size_;
  } else {
    return false;
  }
  if (!is_valid || in.truncated)
    throw consumer_error{attempt_error::malformed_response,
                         "the frames of a message are not valid AMQP 0-9-1"};
  return true;
}

std::optional<queue_message> delivery_reader::take() {
  if (next_ != expecting::body || message_.body.size() < body_size_)
    return std::nullopt;
  next_ = expecting::method;
  return std::exchange(message_, {});
}

} // namespace postrider::targets::rabbitmq
