#include "core/template/payload_index.hpp"

#include "core/text_encoding.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace postrider::templates {

const std::optional<api::json_value>& payload_index::root() {
  if (!std::exchange(parsed_, true)) {
    const auto json = api::read_json(without_bom(payload_));
    if (const auto* value = std::get_if<api::json_value>(&json))
      root_ = *value;
  }
  return root_;
}

const std::vector<api::json_member>&
payload_index::fields(const api::json_value& object) {
  const auto [entry, is_new] = objects_.try_emplace(object.text.data());
  if (is_new)
    entry->second = members_of(object);
  return entry->second;
}

std::optional<api::json_value>
payload_index::child(const api::json_value& parent, std::string_view step) {
  if (parent.kind == api::json_kind::object) {
    const auto& all = fields(parent);
    const auto found =
        std::find_if(all.rbegin(), all.rend(),
                     [&](const auto& field) { return field.key == step; });
    return found == all.rend() ? std::nullopt : std::optional{found->value};
  }
  std::size_t index = 0;
  const auto* end = step.data() + step.size();
  const auto [stop, error] = std::from_chars(step.data(), end, index);
  if (parent.kind != api::json_kind::array || error != std::errc{}
      || stop != end)
    return std::nullopt;
  const auto [entry, is_new] = arrays_.try_emplace(parent.text.data());
  if (is_new)
    entry->second = elements_of(parent);
  return index < entry->second.size() ? std::optional{entry->second[index]}
                                      : std::nullopt;
}

} // namespace postrider::templates
