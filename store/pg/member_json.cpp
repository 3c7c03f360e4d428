#include "store/pg/member_json.hpp"

#include <nlohmann/json.hpp>

namespace postrider::store {

std::string format_members(const text_members& members) {
  return nlohmann::json(members).dump(-1, ' ', true,
                                      nlohmann::json::error_handler_t::replace);
}

text_members parse_members(std::string_view json) {
  text_members out;
  const auto parsed = nlohmann::json::parse(json, nullptr, false);
  if (parsed.is_object())
    for (const auto& [name, value] : parsed.items())
      if (value.is_string())
        out.emplace(name, value.get<std::string>());
  return out;
}

} // namespace postrider::store
