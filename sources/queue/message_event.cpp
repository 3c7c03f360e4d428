#include "sources/queue/message_event.hpp"

#include "core/crypto/base64.hpp"
#include "core/http/gunzip.hpp"
#include "core/json/json_pointer.hpp"
#include "core/json/json_writer.hpp"
#include "core/names.hpp"
#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"
#include "core/utf8.hpp"
#include "sources/queue/message_row.hpp"
#include "sources/queue/sns_envelope.hpp"

#include <algorithm>

namespace postrider::sources {

namespace {

/// Looks up values in a message. Parses the body only if a selector needs it.
class message_values {
public:
  explicit message_values(const store::outbox_row& message)
      : body_{message.payload ? *message.payload : std::string_view{}},
        fields_{fields_of(message)} {
    // Of a repeated header, the last one counts.
    std::ranges::reverse(fields_.headers);
  }

  std::string first_of(const message_selectors& selectors) {
    for (const auto& one : selectors)
      if (auto value = select(one); !value.empty())
        return value;
    return {};
  }

  /// Call it first. Returns an error, or nothing.
  std::string unwrap_sns() {
    auto envelope = read_sns_envelope(body_);
    if (!envelope)
      return {};
    if (envelope->type != "Notification")
      return "the SNS message is no notification; confirm the subscription if "
             "it is pending, and discard the message";
    body_ = own_body_ = std::move(envelope->message);
    const auto& [headers, properties] = envelope->fields;
    fields_.headers.insert(fields_.headers.begin(), headers.begin(),
                           headers.end());
    fields_.properties.insert(fields_.properties.begin(), properties.begin(),
                              properties.end());
    return {};
  }

  /// Call it before any lookup. Returns an error, or nothing.
  std::string decompress_body(std::size_t limit) {
    const auto declared = fold_case(
        find_header(fields_.properties, "content_encoding")
            .value_or(
                find_header(fields_.headers, "content-encoding").value_or("")));
    // Producers also put a charset here, alone or as in `gzip, UTF-8`.
    const auto coding = trim(
        std::string_view{declared}.substr(0, declared.find_first_of(",:")));
    for (const auto* other : {"deflate", "zip", "br", "zstd"})
      if (coding == other)
        return "the content encoding " + std::string{coding}
               + " is not supported; only gzip is";
    if ((coding != "gzip" && coding != "x-gzip") || body_.empty())
      return {};
    auto inflated = gunzip(body_, limit);
    if (const auto* error = std::get_if<gunzip_error>(&inflated))
      return *error == gunzip_error::malformed
                 ? "the body is not valid gzip"
                 : "the inflated body exceeds "
                       + std::to_string(std::min(limit, max_inflated_size))
                       + " bytes (api.max_body, at most 4 MiB)";
    body_ = own_body_ = std::get<std::string>(std::move(inflated));
    std::erase_if(fields_.headers, [](const header& one) {
      return same_header_name(one.name, "content-encoding");
    });
    return {};
  }

  api::json_value at(std::string_view pointer) {
    if (!json_) {
      const auto read = api::read_json(without_bom(body_));
      const auto* value = std::get_if<api::json_value>(&read);
      is_invalid_json_ = !value;
      json_ = value ? *value : api::json_value{};
    }
    return value_at_pointer(*json_, pointer);
  }

  std::string missing(const std::string& what) const {
    return "the message has no " + what
           + (is_invalid_json_ ? "; its body is not valid JSON" : "");
  }

  std::string_view body() const { return body_; }
  const std::vector<header>& headers() const { return fields_.headers; }

private:
  std::string select(const message_selector& selector) {
    using origin = message_selector::origin;
    const auto& [from, text] = selector;
    if (from == origin::constant)
      return text;
    if (from != origin::json)
      return std::string{find_header(from == origin::header
                                         ? fields_.headers
                                         : fields_.properties,
                                     text)
                             .value_or("")};
    const auto value = at(text);
    if (value.kind == api::json_kind::string)
      return api::unescape(value).value_or(std::string{value.text});
    return value.kind == api::json_kind::number ? std::string{value.text} : "";
  }

  std::string_view body_;
  std::string own_body_;
  message_fields fields_;
  std::optional<api::json_value> json_;
  bool is_invalid_json_ = false;
};

/// `*` leaves out the headers that HTTP cannot carry as they are.
std::optional<std::string>
forwarded_headers(const std::vector<header>& headers,
                  const std::vector<std::string>& names,
                  const event_rules& rules) {
  std::vector<header> kept;
  for (const auto& one : headers) {
    const auto selects = [&](const std::string& name) {
      return name == "*" ? !refuse_header(one, rules.header_prefix)
                         : same_header_name(name, one.name);
    };
    const bool is_trace =
        same_header_name(one.name, "traceparent") && is_traceparent(one.value);
    if (kept.size() <= most_headers
        && (is_trace || std::ranges::any_of(names, selects))
        && !find_header(kept, one.name))
      kept.insert(kept.begin(), one);
  }
  if (kept.empty())
    return std::nullopt;
  api::json_writer json;
  json.begin_object();
  for (const auto& [name, value] : kept)
    json.key(name).string(value);
  return json.end_object().take();
}

/// Kafka keys are often binary.
std::string usable_ordering_key(const std::string& key) {
  const bool is_text = key.size() <= 255 && key.find('\0') == std::string::npos
                       && find_invalid_utf8(key) == std::string::npos;
  return is_text ? key : encode_hex(sha256(key));
}

void identify_event(new_event& event, const std::string& source,
                    const std::string& id) {
  event.key.clear();
  if (id.empty())
    return;
  event.key = std::string{outbox_key_prefix} + source + ':'
              + (is_key(id) ? id : encode_hex(sha256(id)));
  // Without the headers, which a producer's retry may change.
  event.fingerprint = sha256(event.type + ' ' + event.payload);
}

} // namespace

std::variant<new_event, std::string>
message_to_event(const store::outbox_row& message,
                 const source_settings& source, const event_rules& rules) {
  const auto& mapping = source.queue.mapping;
  message_values values{message};
  if (auto error = mapping.unwraps_sns ? values.unwrap_sns() : "";
      !error.empty())
    return error;
  if (auto error = values.decompress_body(rules.max_payload); !error.empty())
    return error;
  store::outbox_row row;
  row.id = "-"; // replaced below
  row.occurred_at = message.occurred_at;
  if (row.tenant.emplace(values.first_of(mapping.tenant)).empty())
    return values.missing("tenant");
  if (row.type.emplace(values.first_of(mapping.type)).empty())
    return values.missing("type");
  const auto payload =
      mapping.payload.empty() ? values.body() : values.at(mapping.payload).text;
  if (!payload.empty())
    row.payload = payload;
  else if (!values.body().empty() || !source.mapping.allow_null_payload)
    return values.missing("payload");
  if (auto type = values.first_of(mapping.content_type); !type.empty())
    row.content_type = std::move(type);
  row.ordering_key = usable_ordering_key(values.first_of(mapping.ordering_key));
  row.headers = forwarded_headers(values.headers(), mapping.headers, rules);
  auto out = to_event(row, source, rules);
  if (auto* event = std::get_if<new_event>(&out))
    identify_event(*event, source.name, values.first_of(mapping.id));
  return out;
}

} // namespace postrider::sources
