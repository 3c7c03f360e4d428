#include "store/pg/health_rules.hpp"

#include <nlohmann/json.hpp>

#include <cstdint>
#include <type_traits>

namespace postrider::store {

namespace {

void for_each_health_rule(auto& policy, auto rule) {
  rule("adaptive", policy.adaptive);
  rule("min_outage_ms", policy.min_outage);
  rule("degraded_after", policy.degraded_after);
  rule("auth_after", policy.auth_after);
  rule("failure_ratio", policy.failure_ratio);
  rule("failure_ratio_min", policy.ratio_min);
  rule("failure_ratio_window_ms", policy.ratio_window);
  rule("cooldowns_ms", policy.cooldowns);
  rule("max_suspended_ms", policy.max_suspended);
  rule("shed", policy.shed);
  rule("held_max", policy.held_max);
  rule("ramp_start", policy.ramp_start);
}

template <class T>
nlohmann::json rule_to_json(const T& value) {
  if constexpr (std::is_arithmetic_v<T>) {
    return value;
  } else if constexpr (std::is_same_v<T, health_policy::span>) {
    return value.count();
  } else {
    auto list = nlohmann::json::array();
    for (const auto span : value)
      list.push_back(span.count());
    return list;
  }
}

template <class T>
T rule_from_json(const nlohmann::json& json) {
  if constexpr (std::is_arithmetic_v<T>) {
    return json.get<T>();
  } else if constexpr (std::is_same_v<T, health_policy::span>) {
    return T{json.get<std::int64_t>()};
  } else {
    T list;
    for (const auto& span : json)
      list.emplace_back(span.get<std::int64_t>());
    return list;
  }
}

} // namespace

std::string format_health_rules(const health_policy& policy) {
  auto out = nlohmann::json::object();
  for_each_health_rule(policy, [&](const char* name, const auto& value) {
    out[name] = rule_to_json(value);
  });
  return out.dump();
}

std::shared_ptr<const health_policy> parse_health_rules(std::string_view json) {
  if (json.empty())
    return nullptr;
  auto policy = std::make_shared<health_policy>(*find_health_policy("default"));
  try {
    const auto rules = nlohmann::json::parse(json);
    for_each_health_rule(*policy, [&]<class T>(const char* name, T& value) {
      if (rules.contains(name))
        value = rule_from_json<T>(rules[name]);
    });
  } catch (const nlohmann::json::exception&) {
    return nullptr;
  }
  return policy;
}

} // namespace postrider::store
