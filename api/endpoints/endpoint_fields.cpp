#include "api/endpoints/endpoint_fields.hpp"

#include "api/common/names.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/batch_body.hpp"
#include "api/endpoints/broker_fields.hpp"
#include "api/endpoints/filter_body.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/retry_body.hpp"
#include "api/endpoints/template_body.hpp"
#include "api/endpoints/url_body.hpp"
#include "config/nearest.hpp"
#include "core/ascii.hpp"
#include "core/crypto/ca_bundle.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/ordering/ordering_key.hpp"
#include "core/retry/retry_statuses.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::size_t most_patterns = 100;

void read_types(object_reader& body, endpoint_fields& fields, faults& found) {
  auto* value = body.find("types");
  if (!value || value->kind == json_kind::null)
    return;
  if (value->kind != json_kind::array)
    return body.wrong_type("types", "an array of patterns");
  auto elements = elements_of(*value);
  if (elements.empty() || elements.size() > most_patterns)
    return body.fail("types", "out_of_range", "must contain 1 to 100 patterns");
  std::vector<std::string> types;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    auto pointer = pointer_to(body.at("types"), std::to_string(i));
    auto text = plain_text(elements[i], 255, pointer, found);
    if (text)
      text = std::string{trim_pasted(*text)};
    if (text && !is_type_pattern(*text))
      found.add(pointer, "bad_pattern", type_pattern_rule);
    else if (text)
      types.push_back(std::move(*text));
  }
  fields.types = std::move(types);
}

void check_choice(object_reader& body, const endpoint_field& field,
                  const std::string& text, const named_policies& policies) {
  std::vector<std::string> names{field.choices.begin(), field.choices.end()};
  const bool policy = field.kind == text_kind::policy;
  if (policy)
    for (const auto& declared : policies.health)
      names.push_back(declared.first);
  if (std::ranges::count(names, text) > 0)
    return;
  std::string list;
  for (const auto& name : names)
    list.append(list.empty() ? "" : policy ? ", " : " or ").append(name);
  body.fail(field.name, "unknown_value",
            policy
                ? "must be one of " + list + config::did_you_mean(text, names)
                : "must be " + list);
}

/// Returns only the certificates, in canonical form.
std::optional<std::string> read_authorities(object_reader& body,
                                            std::string_view name,
                                            std::size_t max_length) {
  const auto text = body.text(name, max_length);
  if (!text)
    return std::nullopt;
  auto read = read_ca_bundle(*text, "");
  if (auto* bundle = std::get_if<ca_bundle>(&read))
    return std::move(bundle->pem);
  body.fail(name, "bad_certificate", std::get<std::string>(read));
  return std::nullopt;
}

std::optional<std::string> read_text_field(object_reader& body,
                                           const endpoint_field& field,
                                           faults& found,
                                           const named_policies& policies) {
  const auto max_length = static_cast<std::size_t>(field.max);
  if (field.kind == text_kind::retry) {
    const auto* value = body.find(field.name);
    if (value && value->kind == json_kind::string)
      if (const auto named = policies.retry.find(
              ascii_lower(trim_pasted(unescape(*value).value_or(""))));
          named != policies.retry.end())
        return named->second;
    return read_retry(body, max_length, found);
  }
  if (field.kind == text_kind::members)
    return read_target(body, max_length, found);
  if (field.kind == text_kind::filter) {
    auto read = read_filter(body, found);
    return read ? std::optional{std::move(read->pattern)} : std::nullopt;
  }
  if (field.kind == text_kind::batch) {
    const auto* value = body.present(field.name);
    return value ? std::optional{read_batch_limits(*value, {}, found)}
                 : std::nullopt;
  }
  if (field.kind == text_kind::request_template)
    return read_template(body, found);
  if (field.kind == text_kind::certificates)
    return read_authorities(body, field.name, max_length);
  if (field.kind == text_kind::plain)
    return body.free_text(field.name, max_length);
  auto text = field.kind == text_kind::statuses
                      || field.kind == text_kind::success_statuses
                      || field.kind == text_kind::name
                  ? body.id(field.name, max_length)
                  : body.token(field.name, max_length);
  if (!text)
    return {};
  if (!field.choices.empty())
    text = ascii_lower(*text);
  for (const auto choice : field.choices)
    if (ascii_lower(choice) == *text)
      text = choice;
  if (field.kind == text_kind::signature)
    text = canonical_signature(*text);
  const auto errors_before = found.count();
  const auto check = [&](std::string_view code, const auto& parsed) {
    if (const auto* error = std::get_if<std::string>(&parsed))
      body.fail(field.name, code, *error);
  };
  if (!field.choices.empty())
    check_choice(body, field, *text, policies);
  if (field.kind == text_kind::statuses)
    check("bad_statuses", parse_retry_statuses(*text));
  if (field.kind == text_kind::success_statuses)
    check("bad_statuses", parse_success_statuses(*text));
  if (field.kind == text_kind::signature)
    check("bad_signature", parse_signature_scheme(*text));
  if (field.kind == text_kind::ordering_key) {
    text = canonical_ordering_key(*text);
    if (!text)
      body.fail(field.name, "unknown_value",
                "must be endpoint, event, header:NAME or json:/POINTER, such "
                "as json:/order/id");
  }
  return found.count() == errors_before ? text : std::nullopt;
}

} // namespace

endpoint_fields read_given_fields(object_reader& body,
                                  const address_guard& guard, faults& found,
                                  const named_policies& policies) {
  endpoint_fields fields;
  amqp_options from_url;
  const auto read = [&]<class T>(const endpoint_field& field,
                                 std::optional<T>& out) {
    if constexpr (std::is_same_v<T, std::string>)
      out = read_text_field(body, field, found, policies);
    else if constexpr (std::is_same_v<T, bool>)
      out = body.flag(field.name);
    else if constexpr (std::is_same_v<T, int>)
      out = body.whole(field.name, static_cast<int>(field.min),
                       static_cast<int>(field.max));
    else if constexpr (std::is_same_v<T, double>)
      out = body.number(field.name, field.min, field.max);
    else if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
      out = std::optional<T>{body.seconds(field.name, field.min, field.max)};
    else if constexpr (std::is_same_v<T, std::vector<std::string>>)
      read_types(body, fields, found);
    else
      static_assert(std::is_same_v<T, std::vector<header>>);
    if (field.kind == text_kind::url)
      from_url = check_url(body, guard, fields);
  };
  for_each_endpoint_field(read, fields);
  apply_amqp_options(std::move(from_url), fields);
  if (fields.profile)
    fields.profile = ascii_lower(*fields.profile);
  if (fields.profile == no_profile || body.is_null("profile"))
    fields.profile = "";
  if (const auto named =
          policies.health.find(fields.health_policy.value_or(""));
      named != policies.health.end())
    fields.health_rules = named->second;
  read_access(body, guard, fields, found);
  return fields;
}

} // namespace postrider::api
