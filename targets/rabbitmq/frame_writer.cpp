#include "targets/rabbitmq/frame_writer.hpp"

#include "core/version.hpp"
#include "targets/broker_target.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <array>
#include <charconv>
#include <vector>

namespace postrider::targets::rabbitmq {

namespace {

constexpr std::size_t max_short_text = 255;
constexpr std::size_t frame_overhead = 8;

amqp_bytes_t bytes_of(std::string_view text) {
  // The codec only reads them.
  return {text.size(), const_cast<char*>(text.data())}; // NOLINT(*-const-cast)
}

void put_number(std::string& out, std::uint64_t value, int size) {
  for (int shift = 8 * (size - 1); shift >= 0; shift -= 8)
    out += static_cast<char>(value >> shift);
}

amqp_table_entry_t text_entry(std::string_view name, std::string_view value) {
  amqp_table_entry_t out{bytes_of(name), {AMQP_FIELD_KIND_UTF8, {}}};
  out.value.value.bytes = bytes_of(value);
  return out;
}

amqp_table_entry_t true_entry(std::string_view name) {
  amqp_table_entry_t out{bytes_of(name), {AMQP_FIELD_KIND_BOOLEAN, {}}};
  out.value.value.boolean = 1;
  return out;
}

amqp_table_t table_of(std::vector<amqp_table_entry_t>& entries) {
  return {static_cast<int>(entries.size()), entries.data()};
}

/// Of the codec's output; one for each loop thread.
std::vector<char>& scratch() {
  thread_local std::vector<char> buffer(max_frame);
  return buffer;
}

/// Fills `out` with views of the job. False if a name or value is too long.
bool describe(const attempt_job& job, amqp_basic_properties_t& out,
              std::vector<amqp_table_entry_t>& headers) {
  const bool by_key =
      member_or(job.to->broker->target, "message_id") == "event_key";
  bool fits = true;
  std::string_view key;
  // Our own headers come first, whatever their prefix.
  const auto set_once = [&](amqp_flags_t flag, amqp_bytes_t& property,
                            std::string_view value) {
    if ((out._flags & flag) != 0 || value.size() > max_short_text)
      return;
    out._flags |= flag;
    property = bytes_of(value);
  };
  for (auto [name, value] : broker_headers(job)) {
    if (name == "content-type") {
      set_once(AMQP_BASIC_CONTENT_TYPE_FLAG, out.content_type, value);
      continue;
    }
    if (name == "webhook-id")
      set_once(AMQP_BASIC_MESSAGE_ID_FLAG, out.message_id, value);
    else if (name == "webhook-timestamp")
      std::from_chars(value.begin(), value.end(), out.timestamp);
    else if (name.ends_with("Event-Type"))
      set_once(AMQP_BASIC_TYPE_FLAG, out.type, value);
    else if (name.ends_with("Correlation-Id"))
      set_once(AMQP_BASIC_CORRELATION_ID_FLAG, out.correlation_id, value);
    else if (name.ends_with("Event-Key") && key.empty())
      key = value;
    else if (name == "CC" || name == "BCC") // RabbitMQ would route by these
      name = name == "CC" ? "cc" : "bcc";
    fits = fits && name.size() <= max_short_text;
    headers.push_back(text_entry(name, value));
  }
  if (by_key && !key.empty() && key.size() <= max_short_text)
    out.message_id = bytes_of(key);
  out._flags |= AMQP_BASIC_HEADERS_FLAG | AMQP_BASIC_DELIVERY_MODE_FLAG
                | AMQP_BASIC_TIMESTAMP_FLAG;
  out.headers = table_of(headers);
  out.delivery_mode = AMQP_DELIVERY_PERSISTENT;
  return fits;
}

} // namespace

std::string exchange_of(const broker_settings& settings) {
  if (const auto named = settings.target.find("exchange");
      named != settings.target.end())
    return named->second;
  return parse_amqp_path(settings.servers.front())
      .value_or(amqp_path{})
      .exchange;
}

void frame_writer::frame(std::uint8_t type, std::uint16_t channel,
                         std::string_view head, std::string_view rest) {
  std::string start;
  put_number(start, type, 1);
  put_number(start, channel, 2);
  put_number(start, head.size() + rest.size(), 4);
  constexpr auto end = static_cast<char>(AMQP_FRAME_END);
  for (const auto part : {std::string_view{start}, head, rest, {&end, 1}})
    out_->write(part);
}

void frame_writer::method(std::uint16_t channel, std::uint32_t id,
                          void* fields) {
  auto& buffer = scratch();
  const int size =
      amqp_encode_method(id, fields, {buffer.size(), buffer.data()});
  std::string head;
  put_number(head, id, 4);
  frame(AMQP_FRAME_METHOD, channel, head,
        {buffer.data(), static_cast<std::size_t>(std::max(size, 0))});
}

void frame_writer::protocol_header() {
  out_->write({"AMQP\0\0\x09\x01", 8});
}

void frame_writer::log_in(const std::string& user,
                          const std::string& password) {
  std::vector capabilities{
      true_entry("authentication_failure_close"), true_entry("basic.nack"),
      true_entry("connection.blocked"), true_entry("publisher_confirms"),
      true_entry("consumer_cancel_notify")};
  std::vector properties{text_entry("product", "Postrider"),
                         text_entry("version", app::version()),
                         text_entry("connection_name", "postrider"),
                         amqp_table_entry_t{bytes_of("capabilities"),
                                            {AMQP_FIELD_KIND_TABLE, {}}}};
  properties.back().value.value.table = table_of(capabilities);
  const auto response = user.empty() ? "" : '\0' + user + '\0' + password;
  amqp_connection_start_ok_t fields{
      table_of(properties), bytes_of(user.empty() ? "EXTERNAL" : "PLAIN"),
      bytes_of(response), bytes_of("en_US")};
  method(0, AMQP_CONNECTION_START_OK_METHOD, &fields);
}

void frame_writer::tune_and_open(const broker_frame& agreed,
                                 const std::string& vhost) {
  frame_max_ = agreed.frame_max;
  amqp_connection_tune_ok_t tuned{agreed.channel_max, agreed.frame_max,
                                  agreed.heartbeat};
  method(0, AMQP_CONNECTION_TUNE_OK_METHOD, &tuned);
  amqp_connection_open_t fields{bytes_of(vhost), bytes_of(""), 0};
  method(0, AMQP_CONNECTION_OPEN_METHOD, &fields);
}

void frame_writer::heartbeat() {
  frame(AMQP_FRAME_HEARTBEAT, 0, {});
}

void frame_writer::close() {
  amqp_connection_close_t fields{AMQP_REPLY_SUCCESS, bytes_of(""), 0, 0};
  method(0, AMQP_CONNECTION_CLOSE_METHOD, &fields);
}

void frame_writer::close_ok() {
  amqp_connection_close_ok_t fields{};
  method(0, AMQP_CONNECTION_CLOSE_OK_METHOD, &fields);
}

void frame_writer::open_channel(std::uint16_t channel) {
  amqp_channel_open_t fields{bytes_of("")};
  method(channel, AMQP_CHANNEL_OPEN_METHOD, &fields);
}

void frame_writer::declare_exchange(std::uint16_t channel,
                                    const broker_settings& settings) {
  const auto name = exchange_of(settings);
  const auto type = member_or(settings.target, "exchange_type");
  amqp_exchange_declare_t fields{};
  fields.exchange = bytes_of(name);
  fields.type = bytes_of(type);
  fields.durable = 1;
  method(channel, AMQP_EXCHANGE_DECLARE_METHOD, &fields);
}

void frame_writer::select_confirms(std::uint16_t channel) {
  amqp_confirm_select_t fields{.nowait = 1};
  method(channel, AMQP_CONFIRM_SELECT_METHOD, &fields);
}

void frame_writer::close_channel(std::uint16_t channel) {
  amqp_channel_close_t fields{AMQP_REPLY_SUCCESS, bytes_of(""), 0, 0};
  method(channel, AMQP_CHANNEL_CLOSE_METHOD, &fields);
}

void frame_writer::close_channel_ok(std::uint16_t channel) {
  amqp_channel_close_ok_t fields{};
  method(channel, AMQP_CHANNEL_CLOSE_OK_METHOD, &fields);
}

std::optional<std::string> frame_writer::publish(std::uint16_t channel,
                                                 const attempt_job& job) {
  amqp_basic_properties_t properties{};
  std::vector<amqp_table_entry_t> headers;
  if (job.route.size() > max_short_text || !describe(job, properties, headers))
    return std::nullopt;
  std::string content;
  put_number(content, AMQP_BASIC_CLASS, 2);
  put_number(content, 0, 2);
  put_number(content, job.body->size(), 8);
  const auto room = frame_max_ - frame_overhead;
  const int size = amqp_encode_properties(
      AMQP_BASIC_CLASS, &properties, {room - content.size(), scratch().data()});
  if (size < 0)
    return std::nullopt;
  content.append(scratch().data(), static_cast<std::size_t>(size));

  const auto exchange = exchange_of(*job.to->broker);
  const bool drops = member_or(job.to->broker->target, "unroutable") == "drop";
  amqp_basic_publish_t fields{.ticket = 0,
                              .exchange = bytes_of(exchange),
                              .routing_key = bytes_of(job.route),
                              .mandatory = drops ? 0 : 1,
                              .immediate = 0};
  method(channel, AMQP_BASIC_PUBLISH_METHOD, &fields);
  frame(AMQP_FRAME_HEADER, channel, content);
  const std::string_view body = *job.body;
  for (std::size_t at = 0; at < body.size(); at += room)
    frame(AMQP_FRAME_BODY, channel, body.substr(at, room));
  return std::string{static_cast<const char*>(properties.message_id.bytes),
                     properties.message_id.len};
}

} // namespace postrider::targets::rabbitmq
