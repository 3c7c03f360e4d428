#include "sources/outbox/row_event.hpp"

#include "core/ascii.hpp"
#include "core/cloud_event.hpp"
#include "core/json/json_text.hpp"
#include "core/names.hpp"
#include "core/original_type.hpp"
#include "core/text/text_decoder.hpp"
#include "core/utf8.hpp"

#include <algorithm>

namespace postrider::sources {

namespace {

constexpr std::size_t max_headers = 50;
constexpr std::size_t max_ordering_key = 255;

std::string in_quotes(std::string_view value) {
  constexpr std::size_t shown = 80;
  return '"' + std::string{value.substr(0, shown)}
         + (value.size() > shown ? "...\"" : "\"");
}

/// Without the padding of a CHAR column; empty for null.
std::string_view unpadded(const std::optional<std::string>& value) {
  return value ? trim_whitespace(*value) : std::string_view{};
}

/// A UUID, with or without hyphens, or a ULID. Digits alone may be a counter.
bool is_globally_unique(std::string_view id) {
  const auto has_only = [&](std::string_view alphabet) {
    return fold_case(id).find_first_not_of(alphabet) == std::string::npos;
  };
  if (std::ranges::all_of(id, is_digit))
    return false;
  return parse_uuid(id) || (id.size() == 32 && has_only("0123456789abcdef"))
         || (id.size() == 26 && id[0] <= '7'
             && has_only("0123456789abcdefghjkmnpqrstvwxyz"));
}

/// Each step fills in a part of the event and returns an error, or nothing.
struct row_converter {
  const store::outbox_row& row;
  const source_settings& source;
  const event_rules& rules;
  new_event event = {};

  std::string read_id() {
    if (!is_key(row.id))
      return "the id must be 1 to 256 visible ASCII characters";
    event.key = is_globally_unique(row.id) ? row.id
                                           : std::string{outbox_key_prefix}
                                                 + source.name + ':' + row.id;
    return {};
  }

  std::string read_tenant() {
    event.tenant = unpadded(row.tenant);
    if (event.tenant.empty())
      event.tenant = source.tenant;
    if (event.tenant.empty())
      return "the row has no tenant, and the source has no default";
    if (!is_id(event.tenant))
      return "the tenant " + in_quotes(event.tenant) + ' ' + id_rule;
    return {};
  }

  std::string read_type() {
    const auto name = unpadded(row.type);
    event.type = name.substr(name.starts_with('\\') ? 1 : 0);
    std::ranges::replace(event.type, '\\', '.');
    const auto dotted = event.type;
    std::ranges::replace_if(
        event.type, [](char c) { return c == '-' || c == ':' || c == '/'; },
        '_');
    if (!is_event_type(event.type))
      return "the type " + in_quotes(name) + ' ' + event_type_rule
             + ", at most 255 bytes";
    keep_original_type(event, dotted);
    if (event.type != name && !has_header(original_type_header))
      event.headers.push_back(
          {std::string{original_type_header}, std::string{name}});
    return {};
  }

  std::string read_kind() {
    const auto kind = fold_case(unpadded(row.kind));
    if (kind == "command")
      event.kind = event_kind::command;
    else if (!kind.empty() && kind != "event")
      return "the kind " + in_quotes(kind) + " must be event or command";
    return {};
  }

  std::string read_payload() {
    if (!row.payload)
      return "the payload is null";
    if (row.payload->size() > rules.max_payload)
      return "the payload exceeds " + std::to_string(rules.max_payload)
             + " bytes (api.max_body)";
    const auto json = api::read_json(*row.payload);
    if (const auto* fault = std::get_if<api::json_fault>(&json))
      return "the payload is not valid JSON at byte "
             + std::to_string(fault->offset) + ": " + std::string{fault->what};
    event.payload = *row.payload;
    return {};
  }

  std::string read_ordering_key() {
    const auto& key = event.ordering_key = row.ordering_key.value_or("");
    if (key.size() > max_ordering_key || key.find('\0') != std::string::npos
        || find_invalid_utf8(key) != std::string::npos)
      return "the ordering key must be at most 255 bytes of UTF-8, without NUL";
    return {};
  }

  std::string read_time() {
    using namespace std::chrono;
    event.occurred_at = row.occurred_at;
    if (row.occurred_at
        && (*row.occurred_at < sys_days{year{1} / 1 / 1}
            || *row.occurred_at >= sys_days{year{10'000} / 1 / 1}))
      return "occurred_at must be in the years 1 to 9999";
    return {};
  }

  std::string read_headers() {
    const auto text = unpadded(row.headers);
    // PHP encodes an empty map as an array.
    if (text.empty() || text == "null" || text == "[]")
      return {};
    const auto json = api::read_json(text);
    const auto* object = std::get_if<api::json_value>(&json);
    if (!object || object->kind != api::json_kind::object)
      return "the headers must be a JSON object";
    const auto members = api::members_of(*object);
    if (members.size() > max_headers)
      return "the row has more than 50 headers";
    for (const auto& [name, value] : members)
      if (auto error = add_header(name, value); !error.empty())
        return "header " + in_quotes(name) + ": " + error;
    return {};
  }

  std::string add_header(const std::string& name,
                         const api::json_value& value) {
    if (value.kind == api::json_kind::null)
      return {};
    std::optional<std::string> text;
    if (value.kind == api::json_kind::string)
      text = api::unescape(value);
    else if (value.kind == api::json_kind::number)
      text = value.text;
    if (!text)
      return "must be a string or a number";
    // Outbox libraries commonly store these two, which are ours to send.
    if (same_header_name(name, "content-type") && is_json_media_type(*text))
      return {};
    if (same_header_name(name, "traceparent") && is_traceparent(*text)) {
      event.traceparent = *std::move(text);
      return {};
    }
    if (has_header(name))
      return "occurs twice";
    event.headers.push_back({name, *std::move(text)});
    return refuse_header(event.headers.back(), rules.header_prefix)
        .value_or("");
  }

  bool has_header(std::string_view name) const {
    return std::ranges::any_of(event.headers, [&](const header& one) {
      return same_header_name(one.name, name);
    });
  }
};

} // namespace

std::variant<new_event, std::string> to_event(const store::outbox_row& row,
                                              const source_settings& source,
                                              const event_rules& rules) {
  if (!row.error.empty())
    return row.error;
  row_converter converter{row, source, rules};
  for (const auto step :
       {&row_converter::read_id, &row_converter::read_tenant,
        &row_converter::read_headers, &row_converter::read_type,
        &row_converter::read_kind, &row_converter::read_ordering_key,
        &row_converter::read_time, &row_converter::read_payload})
    if (auto error = (converter.*step)(); !error.empty())
      return error;
  converter.event.rule =
      source.strict ? batch_rule::strict : batch_rule::ordered;
  return std::move(converter.event);
}

std::string rejection_reason(const ingest_result& result,
                             const std::string& tenant) {
  using status = ingest_result::status;
  switch (result.what) {
  case status::key_conflict:
    return "the id belongs to an event with another type or payload";
  case status::unknown_tenant:
    return "the tenant " + in_quotes(tenant) + " does not exist";
  case status::not_one_receiver:
    return "the command matches " + std::to_string(result.deliveries)
           + " endpoints instead of exactly one";
  case status::schema_mismatch:
    return "the schema of the event type rejects it: payload"
           + result.mismatch->pointer + " " + result.mismatch->detail;
  case status::accepted:
  case status::duplicate:
  case status::over_quota:
  case status::deferred:
  case status::older_node:
    break;
  }
  return {};
}

} // namespace postrider::sources
