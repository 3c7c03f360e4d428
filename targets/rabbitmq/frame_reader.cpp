#include "targets/rabbitmq/frame_reader.hpp"

#include "targets/rabbitmq/field_cursor.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <algorithm>
#include <utility>

namespace postrider::targets::rabbitmq {

namespace {

std::optional<broker_frame> read_method(field_cursor& in) {
  using enum broker_frame::kind;
  broker_frame out;
  switch (const auto method = in.number<std::uint32_t>()) {
  case AMQP_CONNECTION_START_METHOD:
    return broker_frame{start};
  case AMQP_CONNECTION_OPEN_OK_METHOD:
    return broker_frame{opened};
  case AMQP_CONNECTION_UNBLOCKED_METHOD:
    return broker_frame{unblocked};
  case AMQP_CHANNEL_OPEN_OK_METHOD:
    return broker_frame{channel_opened};
  case AMQP_CHANNEL_CLOSE_OK_METHOD:
    return broker_frame{channel_closed};
  case AMQP_EXCHANGE_DECLARE_OK_METHOD:
    return broker_frame{exchange_declared};
  case AMQP_CONNECTION_TUNE_METHOD:
    out.what = tune;
    out.channel_max = in.number<std::uint16_t>();
    out.frame_max = in.number<std::uint32_t>();
    out.heartbeat = in.number<std::uint16_t>();
    return out;
  case AMQP_CONNECTION_BLOCKED_METHOD:
    out.what = blocked;
    out.text = in.short_text();
    return out;
  case AMQP_CONNECTION_CLOSE_METHOD:
  case AMQP_CHANNEL_CLOSE_METHOD:
    out.what = method == AMQP_CHANNEL_CLOSE_METHOD ? channel_close : close;
    out.code = in.number<std::uint16_t>();
    out.text = in.short_text();
    return out;
  case AMQP_BASIC_ACK_METHOD:
  case AMQP_BASIC_NACK_METHOD:
    out.what = method == AMQP_BASIC_ACK_METHOD ? ack : nack;
    out.tag = in.number<std::uint64_t>();
    out.multiple = (in.number<std::uint8_t>() & 1U) != 0;
    return out;
  default:
    return std::nullopt;
  }
}

/// A publisher receives content only after `basic.return`.
broker_frame read_returned(field_cursor& in) {
  in.take(2 + 2 + 8); // class, weight, body size
  const auto flags = in.number<std::uint16_t>();
  const auto has = [flags](int flag) { return (flags & flag) != 0; };
  const auto skip_texts = [&](std::initializer_list<int> fields) {
    for (const int flag : fields)
      if (has(flag))
        in.short_text();
  };
  skip_texts({AMQP_BASIC_CONTENT_TYPE_FLAG, AMQP_BASIC_CONTENT_ENCODING_FLAG});
  if (has(AMQP_BASIC_HEADERS_FLAG))
    in.take(in.number<std::uint32_t>());
  in.take(has(AMQP_BASIC_DELIVERY_MODE_FLAG) ? 1 : 0);
  in.take(has(AMQP_BASIC_PRIORITY_FLAG) ? 1 : 0);
  skip_texts({AMQP_BASIC_CORRELATION_ID_FLAG, AMQP_BASIC_REPLY_TO_FLAG,
              AMQP_BASIC_EXPIRATION_FLAG});
  broker_frame out{broker_frame::kind::returned};
  if (has(AMQP_BASIC_MESSAGE_ID_FLAG))
    out.text = in.short_text();
  return out;
}

} // namespace

void frame_reader::append(std::string_view bytes) {
  input_.erase(0, std::exchange(consumed_, 0));
  input_ += bytes;
}

std::optional<broker_frame> frame_reader::next(const frame_filter& take) {
  for (;;) {
    field_cursor in{std::string_view{input_}.substr(consumed_)};
    const auto type = in.number<std::uint8_t>();
    const auto channel = in.number<std::uint16_t>();
    const auto size = in.number<std::uint32_t>();
    if (in.truncated)
      return std::nullopt;
    if (type > AMQP_FRAME_HEARTBEAT || size > max_frame)
      return broker_frame{};
    field_cursor payload{in.take(size)};
    const auto end = in.number<std::uint8_t>();
    if (in.truncated)
      return std::nullopt;
    if (end != AMQP_FRAME_END)
      return broker_frame{};
    const bool is_taken = take && take(type, payload.rest);
    std::optional<broker_frame> out;
    if (!is_taken && type == AMQP_FRAME_METHOD)
      out = read_method(payload);
    else if (!is_taken && type == AMQP_FRAME_HEADER)
      out = read_returned(payload);
    if (payload.truncated)
      return broker_frame{};
    consumed_ = input_.size() - in.rest.size();
    if (out) {
      out->channel = channel;
      return out;
    }
  }
}

} // namespace postrider::targets::rabbitmq
