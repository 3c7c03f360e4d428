#include "config/sources/message_mapping.hpp"

#include "core/http/header.hpp"
#include "core/http/media_type.hpp"
#include "core/json/json_pointer.hpp"
#include "core/names.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace postrider::config {

namespace {

using selector_origin = message_selector::origin;

message_selector parse_selector(std::string_view text) {
  constexpr std::array<std::string_view, 4> origins{"constant", "header",
                                                    "property", "json"};
  if (text.starts_with('/'))
    return {selector_origin::json, std::string{text}};
  const auto colon = text.find(':');
  const auto* known = std::ranges::find(
      origins, fold_case(trim_whitespace(text.substr(0, colon))));
  if (colon == text.npos || known == origins.end())
    return {selector_origin::constant, std::string{text}};
  return {static_cast<selector_origin>(known - origins.begin()),
          std::string{trim_whitespace(text.substr(colon + 1))}};
}

std::vector<std::string_view> message_properties(source_kind kind,
                                                 bool unwraps_sns) {
  if (unwraps_sns)
    return {"message_id", "group_id", "deduplication_id", "topic_arn",
            "subject"};
  if (kind == source_kind::kafka)
    return {"message_id", "key", "topic", "partition"};
  if (kind == source_kind::sqs)
    return {"message_id", "group_id", "deduplication_id"};
  return {"message_id", "type",         "routing_key",
          "exchange",   "content_type", "correlation_id",
          "reply_to",   "user_id",      "app_id"};
}

class mapping_reader {
public:
  mapping_reader(source_fields& fields, source_kind kind)
      : fields_{fields},
        kind_{kind},
        unwraps_sns_{kind == source_kind::sqs
                     && fields.choice("unwrap", envelopes)} {}

  message_mapping read() {
    message_mapping out;
    out.unwraps_sns = unwraps_sns_;
    out.id = selectors("id", {"property:message_id"});
    out.tenant = required("tenant");
    out.type = required("type");
    out.ordering_key = selectors("ordering_key", default_ordering_key());
    out.payload = payload_pointer();
    // The message's content type does not describe a part of its body.
    out.content_type = out.payload.empty()
                           ? selectors("content_type", {"property:content_type",
                                                        "header:content-type"})
                           : selectors("content_type", {});
    out.headers = texts("headers");
    for (const auto& name : out.headers)
      if (const auto error = refuse_header({name, ""}))
        fields_.fail("/headers", *error);
      else if (name != "*" && name.find('*') != name.npos)
        fields_.fail("/headers", "takes whole names or \"*\", not patterns");
    return out;
  }

private:
  static constexpr std::array<std::string_view, 1> envelopes{"sns"};

  std::vector<std::string_view> default_ordering_key() const {
    if (kind_ == source_kind::rabbitmq)
      return {};
    return {kind_ == source_kind::kafka ? "property:key" : "property:group_id"};
  }

  /// A string or a list of them, without the empty ones.
  std::vector<std::string> texts(const std::string& key) {
    const auto given = fields_.body().value(key, nlohmann::json::array());
    std::vector<std::string> out;
    for (const auto& one :
         given.is_array() ? given : nlohmann::json::array({given}))
      if (auto text = fields_.string_at(one, "/" + key); text && !text->empty())
        out.push_back(*std::move(text));
    if (out.size() > most_headers)
      fields_.fail("/" + key,
                   fmt::format("has more than {} entries", most_headers));
    return out;
  }

  message_selectors required(const std::string& key) {
    auto out = selectors(key, {});
    if (out.empty())
      fields_.fail("/" + key, "is missing (set a constant, header:NAME, "
                              "property:NAME or json:/POINTER)");
    return out;
  }

  message_selectors selectors(const std::string& key,
                              const std::vector<std::string_view>& defaults) {
    message_selectors out;
    if (!fields_.body().contains(key))
      std::ranges::transform(defaults, std::back_inserter(out), parse_selector);
    for (const auto& text : texts(key)) {
      out.push_back(parse_selector(text));
      // A mistyped prefix must not turn a selector into a constant.
      if (const auto colon = text.find(':');
          colon != text.npos && out.back() == message_selector{.text = text})
        fields_.fail("/" + key,
                     fmt::format("has the unknown prefix `{}` (use header:, "
                                 "property:, json: or constant:)",
                                 text.substr(0, colon + 1)));
      else if (const auto error = selector_error(key, out.back());
               !error.empty())
        fields_.fail("/" + key, error);
    }
    return out;
  }

  std::string selector_error(const std::string& key,
                             const message_selector& selector) const {
    const auto& [from, text] = selector;
    if (text.empty())
      return "needs a value after the colon";
    if (from == selector_origin::json && !is_json_pointer(text))
      return "must have a JSON pointer, as in json:/order/id";
    if (const auto known = message_properties(kind_, unwraps_sns_);
        from == selector_origin::property
        && std::ranges::count(known, fold_case(text)) == 0)
      return fmt::format("names an unknown property (use one of {})",
                         fmt::join(known, ", "));
    if (key == "id"
        && (from == selector_origin::constant
            || (from == selector_origin::property
                && fold_case(text).starts_with("topic"))))
      return "cannot be a constant, which all messages would share (use "
             "header:NAME, property:NAME or json:/POINTER)";
    if (from == selector_origin::constant && key == "tenant" && !is_id(text))
      return id_rule;
    if (from == selector_origin::constant && key == "type"
        && !is_event_type(text))
      return event_type_rule;
    if (from == selector_origin::constant && key == "content_type"
        && !is_media_type(text))
      return "must be a media type, such as application/json";
    return {};
  }

  std::string payload_pointer() {
    const auto given = selectors("payload", {});
    if (given.empty())
      return {};
    if (given.size() > 1 || given[0].from != selector_origin::json)
      fields_.fail("/payload", "must be one JSON pointer, such as json:/data");
    return given[0].text;
  }

  source_fields& fields_;
  source_kind kind_;
  bool unwraps_sns_;
};

} // namespace

message_mapping read_message_mapping(source_fields& fields, source_kind kind) {
  return mapping_reader{fields, kind}.read();
}

} // namespace postrider::config
