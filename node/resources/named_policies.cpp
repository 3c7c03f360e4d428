#include "node/resources/named_policies.hpp"

#include "api/common/names.hpp"
#include "api/endpoints/retry_body.hpp"
#include "config/resources/health_settings.hpp"
#include "core/retry/retry.hpp"
#include "node/engine_settings.hpp"
#include "store/catalog/endpoints/health_rules.hpp"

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

/// What is wrong with the name, or nothing.
std::string_view policy_name_error(const std::string& name, bool is_retry) {
  if (name.empty())
    return "is missing or not a string";
  // A retry text that starts with a digit is a delay.
  if (!is_id(name) || name.size() > max_policy_name || name[0] < 'a')
    return "must start with a letter and have up to 64 characters from a-z "
           "0-9 _ -";
  if (is_retry ? find_retry_policy(name) != nullptr
               : find_health_policy(name) != nullptr)
    return "is the name of a built-in policy";
  return {};
}

} // namespace

api::named_policies
read_policies(const std::vector<config::resource>& resources,
              std::vector<config::fault>& errors) {
  api::named_policies out;
  std::map<std::pair<bool, std::string>, std::string> first_seen;
  for (const auto& one : resources) {
    const bool is_retry = one.kind == config::resource_kind::retry_policy;
    if (!is_retry && one.kind != config::resource_kind::health_policy)
      continue;
    const auto name = api::ascii_lower(one.text("name"));
    const auto [first, is_new] =
        first_seen.emplace(std::pair{is_retry, name}, one.locations.at(""));
    if (const auto cause = policy_name_error(name, is_retry); !cause.empty())
      errors.push_back(one.error("/name", cause));
    else if (!is_new)
      errors.push_back(one.error("/name", name + " is already declared at "
                                              + first->second));
    else if (is_retry)
      out.retry[name] = read_retry_resource(one, errors);
    else
      out.health[name] =
          store::format_health_rules(read_health_resource(one, errors));
  }
  return out;
}

} // namespace postrider::app
