#include "store/catalog/declared/reconcile.hpp"

#include "core/json/json_writer.hpp"

namespace postrider::store {

void compare_field(std::vector<field_change>& changes, std::string_view field,
                   std::string before, std::string after) {
  if (before != after)
    changes.push_back(
        {std::string{field}, std::move(before), std::move(after)});
}

void compare_hidden(std::vector<field_change>& changes, std::string_view field,
                    std::string_view before, std::string_view after,
                    std::string_view placeholder) {
  if (before == after)
    return;
  const auto shown = [&](std::string_view value) {
    return std::string{value.empty() ? "null" : placeholder};
  };
  changes.push_back(
      {std::string{field}, shown(before),
       before.empty() || after.empty() ? shown(after) : "(changed)"});
}

std::string json_string(std::string_view text) {
  return api::json_writer{}.string(text).take();
}

std::optional<resource_change> change_of(std::optional<bool> managed,
                                         std::vector<field_change> fields) {
  if (managed && !*managed)
    fields.push_back({"managed", "false", "true"});
  if (managed && fields.empty())
    return std::nullopt;
  return resource_change{managed ? resource_action::update
                                 : resource_action::create,
                         "", std::move(fields)};
}

} // namespace postrider::store
