#include "sources/outbox/row_event.hpp"

#include "core/ascii.hpp"
#include "core/cloud_event.hpp"
#include "core/http/header_text.hpp"
#include "core/http/media_type.hpp"
#include "core/json/json_pointer.hpp"
#include "core/json/json_text.hpp"
#include "core/names.hpp"
#include "core/original_type.hpp"
#include "core/text/text_decoder.hpp"
#include "core/unique_id.hpp"
#include "core/utf8.hpp"
#include "sources/outbox/envelopes.hpp"
#include "sources/outbox/row_headers.hpp"

#include <algorithm>

namespace postrider::sources {

namespace {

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

/// With dots between namespaces, and without the assembly or base types that
/// .NET lists after a name.
std::string dotted_class_name(std::string_view name, row_envelope envelope) {
  constexpr std::string_view urn = "urn:message:";
  const bool is_urn =
      envelope == row_envelope::masstransit && name.starts_with(urn);
  name.remove_prefix(is_urn ? urn.size() : name.starts_with('\\') ? 1 : 0);
  std::string out{trim(name.substr(0, name.find_first_of(",;")))};
  std::ranges::replace(out, is_urn ? ':' : '\\', '.');
  return out;
}

/// With `_` for the punctuation of topics and of nested or generic classes, and
/// for each character beyond ASCII.
std::string plain_type_name(std::string_view name) {
  constexpr std::string_view punctuation = "-:/$+`[]<>@#";
  std::string out;
  while (!name.empty()) {
    const auto size = std::max<std::size_t>(utf8_length(name), 1);
    out += size > 1 || punctuation.find(name[0]) != name.npos ? '_' : name[0];
    name.remove_prefix(size);
  }
  return out;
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

  std::string type_name() const {
    const auto& mapping = source.mapping;
    std::string name{unpadded(row.type)};
    if (name.empty() && !mapping.type_header.empty())
      name = row_header(unpadded(row.headers), mapping.type_header);
    if (name.empty() && !mapping.type_pointer.empty())
      name = text_at_pointer(unpadded(row.payload), mapping.type_pointer);
    return name.empty() ? mapping.type : name;
  }

  std::string read_type() {
    const auto name = type_name();
    if (name.empty())
      return "the row has no type, and the source has no default";
    const auto dotted = dotted_class_name(name, source.mapping.envelope);
    event.type = is_queue(source.kind) && is_event_type(dotted)
                     ? dotted
                     : plain_type_name(dotted);
    if (!is_event_type(event.type))
      return "the type " + in_quotes(name) + ' ' + event_type_rule
             + ", at most 255 bytes";
    keep_original_type(event, dotted);
    if (event.type == name || has_header(original_type_header))
      return {};
    event.headers.push_back(
        {std::string{original_type_header}, header_text(name)});
    return refuse_header_value(event.headers.back()).value_or("");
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
    if (const auto type = unpadded(row.content_type); is_media_type(type))
      event.content_type = type;
    const bool is_json = is_json_media_type(event.content_type);
    if (!row.payload) {
      event.payload = is_json ? "null" : "";
      return source.mapping.allow_null_payload ? "" : "the payload is null";
    }
    if (row.payload->size() > rules.max_payload)
      return "the payload exceeds " + std::to_string(rules.max_payload)
             + " bytes (api.max_body)";
    event.payload = *row.payload;
    if (!is_json)
      return {};
    const auto json = api::read_json(event.payload);
    if (const auto* fault = std::get_if<api::json_fault>(&json))
      return "the payload is not valid JSON at byte "
             + std::to_string(fault->offset) + ": " + std::string{fault->what};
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
    if (!source.mapping.content_type.empty())
      event.content_type = source.mapping.content_type;
    return read_row_headers(unpadded(row.headers), rules.header_prefix, event);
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
  std::optional<store::outbox_row> unwrapped;
  if (source.mapping.envelope != row_envelope::none)
    unwrapped = unwrap_row(row, source.mapping);
  row_converter converter{unwrapped ? *unwrapped : row, source, rules};
  if (!converter.row.error.empty())
    return converter.row.error;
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
