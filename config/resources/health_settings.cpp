#include "config/resources/health_settings.hpp"

#include "config/assign.hpp"
#include "config/key_table.hpp"
#include "core/json/faults.hpp"

#include <nlohmann/json.hpp>

namespace postrider::config {

namespace {

template <class To>
To scalar_from_json(const nlohmann::json& json) {
  if (json.is_string())
    return json.get<std::string>();
  if (json.is_number_integer())
    return json.get<std::int64_t>();
  if (json.is_number())
    return json.get<double>();
  return other_value{json.is_boolean() ? "a boolean"
                     : json.is_array() ? "a list"
                                       : "a table"};
}

value value_from_json(const nlohmann::json& json) {
  if (!json.is_array())
    return scalar_from_json<value>(json);
  std::vector<item> items;
  for (const auto& element : json)
    items.push_back(scalar_from_json<item>(element));
  return items;
}

} // namespace

health_config read_health_settings(const resource& from,
                                   std::vector<fault>& errors) {
  config settings;
  const key_table keys{settings};
  for (const auto& [name, json] : from.fields) {
    if (name == "name")
      continue;
    auto pointer = api::pointer_to("", name);
    const auto known = keys.find("health", name);
    if (!known) {
      const auto meant = keys.suggest("health", name);
      errors.push_back(from.error(
          pointer,
          !meant.empty() && meant[0].section == "health"
              ? "is an unknown key (did you mean " + meant[0].name + "?)"
              : "is an unknown key (use those of [health])"));
    } else if (const auto wrong =
                   assign(known->which->where,
                          value_from_json(nlohmann::json::parse(json)))) {
      if (wrong->item)
        pointer += "/" + std::to_string(*wrong->item);
      errors.push_back(from.error(pointer, wrong->what));
    }
  }
  return settings.health;
}

} // namespace postrider::config
