#include "node/resources/named_policies.hpp"

#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/profile_body.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/retry_body.hpp"
#include "config/resources/health_settings.hpp"
#include "core/retry/retry.hpp"
#include "core/text/text_decoder.hpp"
#include "node/engine_settings.hpp"
#include "store/pg/health_rules.hpp"

#include <array>

namespace postrider::app {

namespace {

constexpr std::size_t max_policy_name = 64;
constexpr std::size_t max_retry_text = 1024;

std::string read_retry_resource(config::resource from,
                                std::vector<config::fault>& errors) {
  from.fields.erase("name");
  const std::array<std::string, 1> known{"retry"};
  const auto wrapped = R"({"retry":)" + from.body() + "}";
  api::faults found;
  api::object_reader body{{api::json_kind::object, wrapped}, known, found};
  const auto text = api::read_retry(body, max_retry_text, found);
  for (const auto& one : found.listed())
    errors.push_back(
        from.error(one.pointer.substr(body.at("retry").size()), one.detail));
  return text.value_or("default");
}

health_policy read_health_resource(const config::resource& from,
                                   std::vector<config::fault>& errors) {
  config::config settings;
  settings.health = config::read_health_settings(from, errors);
  return live_options(settings).health;
}

endpoint_fields read_profile_resource(config::resource from,
                                      const api::named_policies& policies,
                                      std::string_view header_prefix,
                                      std::vector<config::fault>& errors) {
  from.fields.erase("name");
  const auto json = from.body();
  api::faults found;
  auto fields =
      api::read_profile({api::json_kind::object, json}, policies, found);
  api::refuse_prefix(fields.headers.value_or(std::vector<header>{}),
                     header_prefix, "/headers", found);
  api::refuse_signature_under(header_prefix, fields, found);
  for (const auto& one : found.listed())
    errors.push_back(from.error(one.pointer, one.detail));
  return found.empty() ? fields : endpoint_fields{};
}

/// What is wrong with the name, or nothing.
std::string_view policy_name_error(const std::string& name,
                                   config::resource_kind kind) {
  if (name.empty())
    return "is missing or not a string";
  // A retry text that starts with a digit is a delay.
  if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-")
          != std::string::npos
      || name.size() > max_policy_name || name[0] < 'a')
    return "must start with a letter and have up to 64 characters from a-z "
           "0-9 _ -";
  if (kind == config::resource_kind::profile)
    return built_in_profiles().contains(name) && name != resilient_profile
               ? "is the name of a built-in profile"
           : name == api::no_profile ? "is reserved: it means no profile"
                                     : "";
  if (kind == config::resource_kind::retry_policy
          ? find_retry_policy(name) != nullptr
          : find_health_policy(name) != nullptr)
    return "is the name of a built-in policy";
  return {};
}

/// The resources of one kind that have a valid, unique name.
std::map<std::string, const config::resource*>
named_resources(const std::vector<config::resource>& resources,
                config::resource_kind kind,
                std::vector<config::fault>& errors) {
  std::map<std::string, const config::resource*> out;
  for (const auto& one : resources) {
    if (one.kind != kind)
      continue;
    const auto name = api::ascii_lower(one.text("name"));
    if (const auto cause = policy_name_error(name, kind); !cause.empty())
      errors.push_back(one.error("/name", cause));
    else if (const auto [first, is_new] = out.emplace(name, &one); !is_new)
      errors.push_back(
          one.error("/name", name + " is already declared at "
                                 + first->second->locations.at("")));
  }
  return out;
}

} // namespace

api::named_policies
read_policies(const std::vector<config::resource>& resources,
              const config::config& settings,
              std::vector<config::fault>& errors) {
  using kind = config::resource_kind;
  api::named_policies out;
  for (const auto& [name, one] :
       named_resources(resources, kind::retry_policy, errors))
    out.retry[name] = read_retry_resource(*one, errors);
  for (const auto& [name, one] :
       named_resources(resources, kind::health_policy, errors))
    out.health[name] =
        store::format_health_rules(read_health_resource(*one, errors));
  for (const auto& [name, one] :
       named_resources(resources, kind::profile, errors)) {
    out.profiles[name] = read_profile_resource(
        *one, out, settings.delivery.header_prefix, errors);
    out.declared_profiles.insert(name);
  }
  out.default_profile =
      api::ascii_lower(trim_whitespace(settings.api.default_profile));
  if (out.default_profile == api::no_profile)
    out.default_profile.clear();
  return out;
}

} // namespace postrider::app
