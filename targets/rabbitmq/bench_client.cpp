#include "targets/rabbitmq/bench_client.hpp"

#include "targets/rabbitmq/librabbitmq.hpp"

#include <memory>
#include <span>
#include <stdexcept>

#include <sys/time.h>

namespace postrider::targets::rabbitmq {

namespace {

constexpr amqp_channel_t bench_channel = 1;
constexpr timeval bench_timeout{30, 0};

amqp_bytes_t to_amqp(std::string_view text) {
  return {text.size(), const_cast<char*>(text.data())}; // only read
}

std::string_view from_amqp(amqp_bytes_t bytes) {
  return {static_cast<const char*>(bytes.bytes), bytes.len};
}

[[noreturn]] void throw_broker_error(const char* action,
                                     std::string_view reason) {
  throw std::runtime_error{std::string{"RabbitMQ: cannot "} + action + ": "
                           + std::string{reason}};
}

void require_ok(const char* action, int status) {
  if (status != AMQP_STATUS_OK)
    throw_broker_error(action, amqp_error_string2(status));
}

std::string_view refusal_of(const amqp_method_t& method) {
  switch (method.id) {
  case AMQP_CHANNEL_CLOSE_METHOD:
    return from_amqp(
        static_cast<amqp_channel_close_t*>(method.decoded)->reply_text);
  case AMQP_CONNECTION_CLOSE_METHOD:
    return from_amqp(
        static_cast<amqp_connection_close_t*>(method.decoded)->reply_text);
  case AMQP_BASIC_NACK_METHOD:
    return "the broker rejected a message";
  case AMQP_BASIC_RETURN_METHOD:
    return "the broker returned a message as unroutable";
  default:
    return "unexpected reply";
  }
}

void require_ok(const char* action, const amqp_rpc_reply_t& reply) {
  if (reply.reply_type == AMQP_RESPONSE_LIBRARY_EXCEPTION)
    require_ok(action, reply.library_error);
  if (reply.reply_type != AMQP_RESPONSE_NORMAL)
    throw_broker_error(action, refusal_of(reply.reply));
}

bench_client::message message_of(const amqp_message_t& received) {
  const auto& properties = received.properties;
  bench_client::message out;
  out.body = from_amqp(received.body);
  out.persistent = (properties._flags & AMQP_BASIC_DELIVERY_MODE_FLAG) != 0
                   && properties.delivery_mode == AMQP_DELIVERY_PERSISTENT;
  if ((properties._flags & AMQP_BASIC_HEADERS_FLAG) == 0)
    return out;
  const auto& table = properties.headers;
  for (const auto& [name, value] :
       std::span{table.entries, static_cast<std::size_t>(table.num_entries)})
    if (value.kind == AMQP_FIELD_KIND_UTF8)
      out.headers.emplace(from_amqp(name), from_amqp(value.value.bytes));
  return out;
}

} // namespace

bench_client::bench_client(std::uint16_t port, const std::string& user,
                           const std::string& password)
    : connection_{amqp_new_connection()} {
  try {
    log_in(port, user, password);
  } catch (...) {
    amqp_destroy_connection(connection_);
    throw;
  }
}

bench_client::~bench_client() {
  amqp_destroy_connection(connection_);
}

void bench_client::log_in(std::uint16_t port, const std::string& user,
                          const std::string& password) {
  require_ok("connect", amqp_set_rpc_timeout(connection_, &bench_timeout));
  require_ok("connect",
             amqp_socket_open_noblock(amqp_tcp_socket_new(connection_),
                                      "127.0.0.1", port, &bench_timeout));
  require_ok("log in", amqp_login(connection_, "/", 0, AMQP_DEFAULT_FRAME_SIZE,
                                  0, AMQP_SASL_METHOD_PLAIN, user.c_str(),
                                  password.c_str()));
  amqp_channel_open(connection_, bench_channel);
  check_reply("open a channel");
  amqp_confirm_select(connection_, bench_channel);
  check_reply("enable confirms");
}

void bench_client::check_reply(const char* action) {
  require_ok(action, amqp_get_rpc_reply(connection_));
}

void bench_client::recreate_queue(const std::string& name) {
  const auto both = to_amqp(name);
  constexpr amqp_boolean_t durable = 1;
  amqp_queue_delete(connection_, bench_channel, both, 0, 0);
  check_reply("delete the queue");
  amqp_exchange_declare(connection_, bench_channel, both, to_amqp("topic"), 0,
                        durable, 0, 0, amqp_empty_table);
  check_reply("declare the exchange");
  amqp_queue_declare(connection_, bench_channel, both, 0, durable, 0, 0,
                     amqp_empty_table);
  check_reply("declare the queue");
  amqp_queue_bind(connection_, bench_channel, both, both, to_amqp("#"),
                  amqp_empty_table);
  check_reply("bind the queue");
}

std::uint64_t bench_client::queue_length(const std::string& name) {
  constexpr amqp_boolean_t passive = 1;
  amqp_maybe_release_buffers(connection_);
  const auto* queue =
      amqp_queue_declare(connection_, bench_channel, to_amqp(name), passive, 0,
                         0, 0, amqp_empty_table);
  check_reply("read the queue's length");
  return queue->message_count;
}

void bench_client::publish(const std::string& exchange,
                           const std::string& routing_key,
                           std::string_view body) {
  constexpr amqp_boolean_t mandatory = 1;
  amqp_basic_properties_t properties{};
  properties._flags =
      AMQP_BASIC_CONTENT_TYPE_FLAG | AMQP_BASIC_DELIVERY_MODE_FLAG;
  properties.content_type = to_amqp("application/json");
  properties.delivery_mode = AMQP_DELIVERY_PERSISTENT;
  require_ok("publish",
             amqp_basic_publish(connection_, bench_channel, to_amqp(exchange),
                                to_amqp(routing_key), mandatory, 0, &properties,
                                to_amqp(body)));
  unconfirmed_.insert(unconfirmed_.end(), ++last_tag_);
}

void bench_client::await_confirms(std::size_t allowed) {
  while (unconfirmed_.size() > allowed) {
    amqp_maybe_release_buffers(connection_);
    amqp_frame_t frame{};
    require_ok("get a confirm", amqp_simple_wait_frame_noblock(
                                    connection_, &frame, &bench_timeout));
    if (frame.frame_type != AMQP_FRAME_METHOD)
      continue;
    const auto& method = frame.payload.method;
    if (method.id != AMQP_BASIC_ACK_METHOD)
      throw_broker_error("get a confirm", refusal_of(method));
    const auto& ack = *static_cast<amqp_basic_ack_t*>(method.decoded);
    unconfirmed_.erase(ack.multiple != 0
                           ? unconfirmed_.begin()
                           : unconfirmed_.lower_bound(ack.delivery_tag),
                       unconfirmed_.upper_bound(ack.delivery_tag));
  }
}

void bench_client::drain_queue(
    const std::string& name,
    const std::function<void(const message&)>& on_message) {
  constexpr amqp_boolean_t no_ack = 1;
  const auto consumer = to_amqp("bench");
  auto left = queue_length(name);
  amqp_basic_consume(connection_, bench_channel, to_amqp(name), consumer, 0,
                     no_ack, 0, amqp_empty_table);
  check_reply("consume");
  for (; left > 0; --left) {
    amqp_maybe_release_buffers(connection_);
    amqp_envelope_t envelope{};
    require_ok("consume",
               amqp_consume_message(connection_, &envelope, &bench_timeout, 0));
    const std::unique_ptr<amqp_envelope_t, void (*)(amqp_envelope_t*)> release{
        &envelope, amqp_destroy_envelope};
    on_message(message_of(envelope.message));
  }
  amqp_basic_cancel(connection_, bench_channel, consumer);
  check_reply("stop consuming");
}

} // namespace postrider::targets::rabbitmq
