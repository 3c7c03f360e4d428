#include "config/unknown.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::config {

namespace {

constexpr auto look_up =
    "unknown key (postrider config example lists all keys)";

std::string dotted_name(std::string_view section, std::string_view name) {
  return fmt::format("{}.{}", section, name);
}

std::string offer(const std::vector<key_table::suggestion>& keys, auto spell) {
  std::vector<std::string> names;
  names.reserve(keys.size());
  for (const auto& one : keys)
    names.push_back(spell(one.section, one.name));
  return fmt::format(" (did you mean {}?)", fmt::join(names, " or "));
}

} // namespace

unknown unknown_in_file(const key_table& keys, const std::string& section,
                        const std::string& name) {
  std::string what;
  if (section.empty())
    what = fmt::format(
        "unknown key {}: keys belong in sections, such as [delivery]", name);
  else if (keys.knows_section(section))
    what = fmt::format("unknown key {}.{}", section, name);
  else
    what = fmt::format("unknown section [{}]", section);
  const auto meant = keys.suggest(section, name);
  if (!meant.empty() && meant[0].section == section)
    what += fmt::format(" (did you mean {}?)", meant[0].name);
  else if (!meant.empty())
    what += offer(meant, dotted_name);
  else if (const auto close = keys.suggest_section(section);
           close && *close != section)
    what += fmt::format(" (did you mean {}?)", *close);
  return {std::move(what),
          meant.empty()
              || std::ranges::any_of(meant, &key_table::suggestion::secret)};
}

unknown unknown_variable(const key_table& keys, const named_key& meant) {
  const auto close = keys.suggest(meant.section, meant.name);
  if (close.empty())
    return {look_up};
  return {"unknown key" + offer(close, environment_name)};
}

unknown unknown_setting(const key_table& keys, const std::string& path) {
  const auto dot = std::min(path.find('.'), path.size());
  const auto close = keys.suggest(path.substr(0, dot),
                                  path.substr(std::min(dot + 1, path.size())));
  if (close.empty())
    return {look_up};
  return {"unknown key" + offer(close, dotted_name)};
}

} // namespace postrider::config
