#include "config/resources/tables.hpp"

#include "config/nearest.hpp"
#include "core/json/faults.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <cmath>
#include <sstream>

namespace postrider::config {

namespace {

constexpr std::size_t max_resource_keys = 200;
// Deeper values are located by an enclosing one, which bounds the memory.
constexpr std::size_t max_located_pointer = 256;

std::string location_of(const document& file, const toml::source_region& at) {
  return fmt::format("{}:{}:{}", file.path, at.begin.line, at.begin.column);
}

// `find_excess` limits the depth of this recursion.
// NOLINTNEXTLINE(misc-no-recursion)
nlohmann::json convert_value(const toml::node& node, const std::string& pointer,
                             resource& into, document& file) {
  const auto locate = [&](const std::string& what, const auto& source) {
    if (what.size() <= max_located_pointer)
      into.locations.emplace(what, location_of(file, source));
  };
  locate(pointer, node.source());
  if (const auto* table = node.as_table()) {
    auto object = nlohmann::json::object();
    for (const auto& [name, member] : *table) {
      const auto inner = api::pointer_to(pointer, name.str());
      locate(inner, name.source());
      object[std::string{name.str()}] =
          convert_value(member, inner, into, file);
    }
    return object;
  }
  if (const auto* array = node.as_array()) {
    auto list = nlohmann::json::array();
    for (const auto& element : *array)
      list.push_back(convert_value(
          element, fmt::format("{}/{}", pointer, list.size()), into, file));
    return list;
  }
  if (const auto* text = node.as_string())
    return text->get();
  if (const auto* number = node.as_integer())
    return number->get();
  if (const auto* flag = node.as_boolean())
    return flag->get();
  if (const auto* number = node.as_floating_point()) {
    if (!std::isfinite(number->get()) && file.faults.size() < max_resources)
      file.faults.push_back(into.error(pointer, "must be a finite number"));
    return number->get();
  }
  std::ostringstream date_or_time;
  node.visit([&](const auto& value) { date_or_time << value; });
  return date_or_time.str();
}

/// JSON documents have limits of their own.
bool has_too_many_keys(const toml::table& table) {
  for (const auto& [name, member] : table)
    if (member.is_table() && member.as_table()->size() > max_resource_keys
        && name != "schema" && name != "sample" && name != "filter"
        && name != "template")
      return true;
  return table.size() > max_resource_keys;
}

void add_resource(resource_kind kind, const toml::node& table, document& file) {
  // Enough to exceed the limit of either resources or outbox sources.
  if (file.resources.size() > 2 * max_resources)
    return;
  if (has_too_many_keys(*table.as_table()))
    return file.faults.push_back(
        {location_of(file, table.source()),
         fmt::format("{}: exceeds the limit of {} keys in one table",
                     to_string(kind), max_resource_keys)});
  resource made{kind, {}, {}, file.for_everyone};
  const auto object = convert_value(table, "", made, file);
  for (const auto& field : object.items())
    made.fields.emplace(field.key(), field.value().dump());
  file.resources.push_back(std::move(made));
}

/// Returns false if the entry is left to the loader of settings.
bool take_tables(const toml::key& key, const toml::node& node, document& file) {
  const auto name = key.str();
  const auto kind = parse_resource_kind(name);
  const auto* array = node.as_array();
  const auto where = location_of(file, key.source());
  if (kind && array && (array->empty() || array->is_array_of_tables())) {
    for (const auto& table : *array)
      add_resource(*kind, table, file);
    return true;
  }
  if (kind) {
    file.faults.push_back(
        {where, fmt::format("{0}: start each one with [[{0}]], in double "
                            "brackets",
                            name)});
    return true;
  }
  if (!node.is_array_of_tables() || name == "include")
    return false;
  const std::vector<std::string> known{resource_kind_names.begin(),
                                       resource_kind_names.end()};
  const auto hint = did_you_mean(name, known);
  file.faults.push_back(
      {where, fmt::format("unknown resource [[{}]]{}", name,
                          hint.empty() ? fmt::format(" (use one of {})",
                                                     fmt::join(known, ", "))
                                       : hint)});
  return true;
}

} // namespace

void extract_resources(toml::table& root, document& into) {
  for (auto entry = root.begin(); entry != root.end();)
    if (take_tables(entry->first, entry->second, into))
      entry = root.erase(entry);
    else
      ++entry;
}

} // namespace postrider::config
