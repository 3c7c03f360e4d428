#include "config/document.hpp"

#include "config/excerpt.hpp"
#include "config/resources/tables.hpp"
#include "config/toml_limits.hpp"
#include "core/text/input_file.hpp"
#include "core/utf8.hpp"

#include <fmt/format.h>
#include <toml++/toml.h>

#include <algorithm>
#include <sstream>

namespace postrider::config {

namespace {

constexpr std::size_t largest = 1 << 20;
// Several times as many as exist.
constexpr std::size_t max_settings = 1'000;

place to_place(const toml::source_region& region) {
  place found{static_cast<std::uint32_t>(region.begin.line),
              static_cast<std::uint32_t>(region.begin.column), 1};
  if (region.end.line == region.begin.line
      && region.end.column > region.begin.column)
    found.length =
        static_cast<std::uint32_t>(region.end.column - region.begin.column);
  return found;
}

std::string name_of(const toml::node& node) {
  if (node.is_boolean())
    return "a boolean";
  if (node.is_array())
    return "a list";
  return node.is_table() ? "a section" : "a date or time";
}

template <class To>
To to_scalar(const toml::node& node) {
  if (const auto* text = node.as_string())
    return text->get();
  if (const auto* number = node.as_integer())
    return number->get();
  if (const auto* number = node.as_floating_point())
    return number->get();
  return other_value{name_of(node), node.value_exact<bool>()};
}

value to_value(const toml::node& node) {
  const auto* list = node.as_array();
  if (!list)
    return to_scalar<value>(node);
  std::vector<item> items;
  for (const auto& one : *list)
    items.push_back(to_scalar<item>(one));
  return items;
}

void walk(const toml::table& table, const std::string& section,
          std::vector<entry>& into) {
  for (const auto& [name, node] : table) {
    if (into.size() > max_settings)
      return;
    const std::string text{name.str()};
    const auto at = to_place(name.source());
    if (const auto* inner = node.as_table()) {
      const auto path = section.empty() ? text : section + "." + text;
      if (inner->empty())
        into.push_back({path, "", {}, at, at});
      walk(*inner, path, into);
      continue;
    }
    entry made{section, text, to_value(node), at, to_place(node.source())};
    if (const auto* list = node.as_array())
      for (const auto& one : *list)
        made.items_at.push_back(to_place(one.source()));
    into.push_back(std::move(made));
  }
}

} // namespace

fault document::at(const place& where, std::string what,
                   bool hide_value) const {
  fault found{fmt::format("{}:{}:{}", path, where.line, where.column),
              std::move(what)};
  if (where.line >= 1 && where.line <= lines.size())
    found.excerpt = excerpt(lines[where.line - 1], where, hide_value);
  return found;
}

document read_document(const std::string& path) {
  document read;
  read.path = path;
  std::string text;
  try {
    input_file file{path};
    text = file.read_text(largest);
    read.for_everyone = file.world_readable();
  } catch (const input_error& error) {
    read.faults.push_back(
        {path, fmt::format("cannot be read: {}", error.what())});
    return read;
  }
  read.bytes = text.size();
  if (text.find('\n') == std::string::npos)
    std::replace(text.begin(), text.end(), '\r', '\n');
  if (!text.ends_with('\n'))
    text += '\n';
  std::istringstream lines{text};
  for (std::string line; std::getline(lines, line);)
    read.lines.push_back(line);
  if (const auto bad = find_invalid_utf8(text); bad != std::string::npos) {
    const auto line = std::ranges::count(text.substr(0, bad), '\n') + 1;
    read.faults.push_back({fmt::format("{}:{}", path, line),
                           "is not valid UTF-8 (save the file as UTF-8)"});
    return read;
  }
  if (auto excess = find_excess(text)) {
    read.faults.push_back(
        {fmt::format("{}:{}", path, excess->line), std::move(excess->what)});
    return read;
  }
  try {
    auto root = toml::parse(std::string_view{text}, std::string_view{path});
    extract_resources(root, read);
    walk(root, "", read.entries);
    if (read.entries.size() > max_settings)
      read.faults.push_back(
          {path, fmt::format("exceeds the limit of {} settings in one file",
                             max_settings)});
  } catch (const toml::parse_error& error) {
    read.faults.push_back(
        read.at(to_place(error.source()), std::string{error.description()}));
  }
  std::stable_sort(read.entries.begin(), read.entries.end(),
                   [](const entry& a, const entry& b) {
                     return a.key_at.line < b.key_at.line;
                   });
  return read;
}

} // namespace postrider::config
