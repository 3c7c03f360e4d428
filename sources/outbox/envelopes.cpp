#include "sources/outbox/envelopes.hpp"

#include "core/crypto/base64.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "sources/outbox/row_headers.hpp"

#include <map>

namespace postrider::sources {

namespace {

/// Views of `text`; empty unless it is a JSON object.
std::map<std::string, api::json_value> envelope_fields(std::string_view text) {
  std::map<std::string, api::json_value> out;
  const auto json = api::read_json(text);
  if (const auto* object = std::get_if<api::json_value>(&json);
      object && object->kind == api::json_kind::object)
    for (const auto& [name, value] : api::members_of(*object))
      out[name] = value;
  return out;
}

std::optional<std::string> envelope_text(const api::json_value& value) {
  return value.kind == api::json_kind::string ? api::unescape(value)
                                              : std::nullopt;
}

/// The class of the message in `addslashes(serialize($envelope))`.
std::string php_message_class(std::string_view body) {
  constexpr std::string_view property = R"(Envelope\0message\";)";
  constexpr std::string_view quote = R"(\")";
  const auto at = body.find(property);
  const auto start =
      at == body.npos ? at : body.find(quote, at + property.size());
  if (!body.starts_with("O:") || start == body.npos)
    return {};
  body.remove_prefix(start + quote.size());
  body = body.substr(0, body.find(quote));
  std::string name;
  for (std::size_t i = 0; i < body.size(); i += body[i] == '\\' ? 2U : 1U)
    name += body[i];
  return name;
}

/// Symfony's default serializer writes no headers, and uses Base64 for what is
/// not UTF-8. The body stays as it is, for a PHP consumer to decode.
void unwrap_symfony(const std::string& body, store::outbox_row& row) {
  auto name = php_message_class(decode_base64(body).value_or(body));
  if (name.empty())
    return;
  row.type = row.type.value_or(std::move(name));
  row.content_type = "application/x-php-serialized";
}

/// Only the messages for Watermill's Forwarder have an envelope.
void unwrap_forwarded(const std::string& body, store::outbox_row& row,
                      const row_mapping& mapping) {
  auto fields = envelope_fields(body);
  if (fields.size() != 4 || !fields.contains("destination_topic")
      || !fields.contains("uuid") || !fields.contains("payload")
      || !fields.contains("metadata"))
    return;
  if (mapping.type_header.empty() && mapping.type_pointer.empty())
    row.type = envelope_text(fields["destination_topic"]);
  auto metadata = envelope_fields(fields["metadata"].text);
  metadata["X-Message-Id"] = fields["uuid"];
  api::json_writer headers;
  headers.begin_object();
  for (const auto& [name, value] : metadata)
    headers.key(name).raw(value.text);
  row.headers = headers.end_object().take();
  const auto encoded = envelope_text(fields["payload"]);
  row.payload = encoded ? decode_base64(*encoded) : std::nullopt;
  if (!row.payload && fields["payload"].kind != api::json_kind::null)
    row.error = "the payload in Watermill's envelope is not Base64";
}

void unwrap_watermill(const std::string& body, store::outbox_row& row,
                      const row_mapping& mapping) {
  unwrap_forwarded(body, row, mapping);
  // Its payloads are any bytes, and have no content type.
  if (row.payload && !row.content_type && mapping.content_type.empty()
      && row_header(row.headers.value_or(""), "content-type").empty()
      && std::holds_alternative<api::json_fault>(api::read_json(*row.payload)))
    row.content_type = "application/octet-stream";
}

/// The application's JSON options can change the case, and omit a null value.
void unwrap_cap(const std::string& body, store::outbox_row& row) {
  row.headers = row.payload = std::nullopt;
  for (const auto& [name, value] : envelope_fields(body)) {
    if (same_header_name(name, "Headers"))
      row.headers = value.text;
    else if (same_header_name(name, "Value"))
      row.payload = value.text;
  }
  if (!row.headers)
    row.error = "the payload is not CAP's JSON object of Headers and Value";
}

} // namespace

store::outbox_row unwrap_row(store::outbox_row row,
                             const row_mapping& mapping) {
  if (!row.payload || !row.error.empty())
    return row;
  const auto body = *row.payload;
  if (mapping.envelope == row_envelope::symfony)
    unwrap_symfony(body, row);
  else if (mapping.envelope == row_envelope::watermill)
    unwrap_watermill(body, row, mapping);
  else if (mapping.envelope == row_envelope::cap)
    unwrap_cap(body, row);
  return row;
}

} // namespace postrider::sources
