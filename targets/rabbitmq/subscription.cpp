#include "targets/rabbitmq/subscription.hpp"

#include "targets/rabbitmq/connection.hpp"
#include "targets/rabbitmq/field_cursor.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <algorithm>
#include <functional>

namespace postrider::targets::rabbitmq {

namespace {

constexpr std::uint16_t consumer_channel = 1;
// Short, because the next owner waits until the broker has dropped a dead one.
constexpr std::chrono::seconds consumer_heartbeat{5};

std::string consumer_tag(std::uint64_t number) {
  return number <= 1 ? "postrider" : "postrider-" + std::to_string(number);
}

} // namespace

void subscription::start(net::http_client& loop) {
  stream_ = loop.open_stream(settings_.broker.servers.front(), settings_.extras,
                             consumer_timeout / 2, weak_from_this());
  out_ = frame_writer{stream_};
}

void subscription::count() {
  amqp_queue_declare_t fields{};
  fields.queue = amqp_cstring_bytes(settings_.queue.name.c_str());
  fields.passive = 1;
  out_.method(consumer_channel, AMQP_QUEUE_DECLARE_METHOD, &fields);
}

// 0 is the default priority. A stream refuses this argument; it would otherwise
// skip the messages that arrive while the source is not connected.
void subscription::consume(std::uint64_t number, std::size_t prefetch) {
  consume_with(number, prefetch, "x-priority");
}

void subscription::consume_as_stream() {
  consume_with(0, 1, "x-stream-offset");
}

/// The argument's value is 0.
void subscription::consume_with(std::uint64_t number, std::size_t prefetch,
                                const char* argument) {
  amqp_basic_qos_t limit{};
  limit.prefetch_count = static_cast<std::uint16_t>(prefetch);
  out_.method(consumer_channel, AMQP_BASIC_QOS_METHOD, &limit);
  amqp_basic_consume_t fields{};
  fields.queue = amqp_cstring_bytes(settings_.queue.name.c_str());
  const auto tag = consumer_tag(number);
  fields.consumer_tag = amqp_cstring_bytes(tag.c_str());
  amqp_table_entry_t entry{amqp_cstring_bytes(argument),
                           {AMQP_FIELD_KIND_I32, {}}};
  entry.value.value.i32 = 0;
  fields.arguments = {1, &entry};
  out_.method(consumer_channel, AMQP_BASIC_CONSUME_METHOD, &fields);
}

void subscription::cancel(std::uint64_t number) {
  const auto tag = consumer_tag(number);
  amqp_basic_cancel_t fields{amqp_cstring_bytes(tag.c_str()), 0};
  out_.method(consumer_channel, AMQP_BASIC_CANCEL_METHOD, &fields);
}

void subscription::requeue(std::int64_t tag) {
  amqp_basic_nack_t fields{.delivery_tag = static_cast<std::uint64_t>(tag),
                           .multiple = 0,
                           .requeue = 1};
  out_.method(consumer_channel, AMQP_BASIC_NACK_METHOD, &fields);
}

void subscription::acknowledge_up_to(std::int64_t tag) {
  amqp_basic_ack_t fields{.delivery_tag = static_cast<std::uint64_t>(tag),
                          .multiple = 1};
  out_.method(consumer_channel, AMQP_BASIC_ACK_METHOD, &fields);
}

void subscription::close() {
  if (tuned_)
    out_.close_channel(consumer_channel);
}

void subscription::on_connected() {
  out_.protocol_header();
}

void subscription::on_bytes(std::string_view bytes) {
  heard_at_ = std::chrono::steady_clock::now();
  try {
    in_.append(bytes);
    const frame_filter filter =
        std::bind_front(&subscription::take_frame, this);
    while (const auto frame = in_.next(filter))
      handle(*frame);
  } catch (const std::exception& error) {
    end(consumer_error{error.what()});
  }
  inbox_.changed.notify_all();
}

bool subscription::take_frame(std::uint8_t type, std::string_view payload) {
  if (deliveries_.read(type, payload)) {
    if (auto complete = deliveries_.take())
      deliver(*std::move(complete));
    return true;
  }
  field_cursor in{payload};
  const auto method = in.number<std::uint32_t>();
  if (method == AMQP_BASIC_CANCEL_METHOD)
    throw consumer_error{attempt_error::broker_unavailable,
                         "the queue was deleted or is unavailable"};
  if (method == AMQP_CONNECTION_CLOSE_OK_METHOD)
    throw consumer_error{"the connection is closed"};
  if (method == AMQP_BASIC_CANCEL_OK_METHOD)
    count();
  if (method != AMQP_QUEUE_DECLARE_OK_METHOD)
    return false;
  in.short_text();
  const std::lock_guard lock{inbox_.mutex};
  inbox_.counts = subscription_inbox::queue_counts{in.number<std::uint32_t>(),
                                                   in.number<std::uint32_t>()};
  return true;
}

void subscription::handle(const broker_frame& frame) {
  using kind = broker_frame::kind;
  const auto& broker = settings_.broker;
  switch (frame.what) {
  case kind::start:
    return out_.log_in(member_or(broker.auth, "username"),
                       member_or(broker.auth, "password"));
  case kind::tune:
    tuned_ = true;
    return out_.tune_and_open(
        {.channel_max = consumer_channel,
         .frame_max = frame.frame_max == 0
                          ? max_frame
                          : std::min(frame.frame_max, max_frame),
         .heartbeat = consumer_heartbeat.count()},
        vhost_of(broker.servers.front()).value_or("/"));
  case kind::opened:
    return out_.open_channel(consumer_channel);
  case kind::channel_opened:
    return count();
  case kind::channel_closed:
    return out_.close();
  case kind::close:
  case kind::channel_close:
    frame.what == kind::close ? out_.close_ok() : out_.close();
    if (frame.code == AMQP_PRECONDITION_FAILED
        && frame.text.find("'x-priority'") != std::string::npos)
      throw consumer_error{"the queue is a stream, which keeps no position for "
                           "a consumer; use a classic or quorum queue"};
    throw consumer_error{frame.code == AMQP_ACCESS_REFUSED
                                 || frame.code == AMQP_NOT_ALLOWED
                             ? attempt_error::broker_auth
                             : attempt_error::broker_unavailable,
                         frame.text};
  case kind::malformed:
    throw consumer_error{attempt_error::malformed_response,
                         "the peer does not speak AMQP 0-9-1; check the port, "
                         "and whether it needs amqps"};
  default:
    return;
  }
}

void subscription::deliver(queue_message message) {
  const std::lock_guard lock{inbox_.mutex};
  // RabbitMQ cannot limit a prefetch in bytes. What is dropped here stays
  // unacknowledged, and comes again on the next connection.
  if (inbox_.bytes >= subscription_inbox::max_bytes)
    inbox_.overflowed = true;
  if (inbox_.overflowed)
    return;
  inbox_.bytes += sizeof message + message.body.size();
  for (const auto& one : message.headers)
    inbox_.bytes += sizeof one + one.name.size() + one.value.size();
  inbox_.messages.push_back(std::move(message));
}

void subscription::on_tick(std::chrono::steady_clock::time_point now) {
  if (!tuned_)
    return;
  if (now - heard_at_ >= 3 * consumer_heartbeat)
    return on_closed(attempt_error::connection_reset,
                     "the broker has stopped sending heartbeats");
  if (now - beat_at_ >= consumer_heartbeat / 2) {
    beat_at_ = now;
    out_.heartbeat();
  }
}

void subscription::on_closed(attempt_error error, const std::string& detail) {
  end({error, detail});
}

void subscription::end(const consumer_error& why) {
  if (stream_)
    stream_->close();
  const std::lock_guard lock{inbox_.mutex};
  if (inbox_.error.empty())
    inbox_.error = why.what();
  inbox_.changed.notify_all();
}

} // namespace postrider::targets::rabbitmq
