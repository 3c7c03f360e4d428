#include "sources/queue/message_row.hpp"

#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "core/utf8.hpp"

#include <algorithm>

namespace postrider::sources {

namespace {

void write_message_fields(api::json_writer& out,
                          const std::vector<header>& fields) {
  out.begin_object();
  for (const auto& [name, value] : fields)
    if (find_invalid_utf8(value) == std::string::npos)
      out.key(name).string(value);
    else
      out.key(name).begin_array().string(encode_base64(value)).end_array();
  out.end_object();
}

std::string read_message_field(const api::json_value& value) {
  if (value.kind == api::json_kind::string)
    return api::unescape(value).value_or("");
  if (value.kind == api::json_kind::array)
    if (const auto parts = api::elements_of(value);
        parts.size() == 1 && parts[0].kind == api::json_kind::string)
      return decode_base64(api::unescape(parts[0]).value_or("")).value_or("");
  return {};
}

std::string row_id_of(const targets::queue_message& message,
                      const std::string& fields) {
  constexpr std::size_t digest_bytes = 8;
  std::string id{find_header(message.properties, "message_id").value_or("")};
  if (id.empty())
    return encode_hex(random_bytes(2 * digest_bytes));
  // Operators type it, and it appears in the log.
  std::ranges::replace_if(
      id, [](char c) { return c <= ' ' || c > '~'; }, '_');
  return id + '~'
         + encode_hex(sha256(fields + message.body).substr(0, digest_bytes));
}

} // namespace

store::outbox_row to_row(targets::queue_message message,
                         std::chrono::sys_time<std::chrono::milliseconds> now) {
  api::json_writer json;
  write_message_fields(json.begin_object().key("headers"), message.headers);
  write_message_fields(json.key("properties"), message.properties);
  auto fields = json.end_object().take();
  store::outbox_row out;
  out.id = row_id_of(message, fields);
  out.headers = std::move(fields);
  if (!message.is_tombstone)
    out.payload = std::move(message.body);
  const auto sent_at = message.sent_at.value_or(now);
  out.occurred_at =
      sent_at.time_since_epoch().count() > 0 ? std::min(sent_at, now) : now;
  return out;
}

message_fields fields_of(const store::outbox_row& row) {
  message_fields out;
  if (!row.headers)
    return out;
  const auto json = api::read_json(*row.headers);
  const auto* whole = std::get_if<api::json_value>(&json);
  if (!whole || whole->kind != api::json_kind::object)
    return out;
  for (const auto& [group, fields] : api::members_of(*whole))
    if (fields.kind == api::json_kind::object)
      for (auto& [name, value] : api::members_of(fields))
        (group == "headers" ? out.headers : out.properties)
            .push_back({std::move(name), read_message_field(value)});
  return out;
}

std::string_view partition_of(const store::outbox_row& row) {
  return std::string_view{row.id}.substr(0, row.id.rfind(':'));
}

} // namespace postrider::sources
