#include "core/schema/pattern_automaton.hpp"

#include "core/utf8.hpp"

#include <algorithm>
#include <charconv>

namespace postrider {

bool pattern_automaton::matches(std::string_view text) const {
  std::vector<int> input;
  while (!text.empty()) {
    const auto point = static_cast<int>(take_code_point(text));
    input.push_back(
        columns[std::ranges::upper_bound(bounds, point) - bounds.begin() - 1]);
  }
  if (backward)
    std::ranges::reverse(input);
  int state = 0;
  for (const auto column : input) {
    state = table[state + column];
    if (state == matched)
      return true;
  }
  return table[state] == matched;
}

void pattern_automaton::write(api::json_writer& out) const {
  const auto list = [&](std::string_view name, const std::vector<int>& values) {
    out.key(name).begin_array();
    for (const auto value : values)
      out.number(value);
    out.end_array();
  };
  out.begin_object().key("backward").boolean(backward);
  list("bounds", bounds);
  list("columns", columns);
  list("table", table);
  out.end_object();
}

std::optional<pattern_automaton>
pattern_automaton::read(const json_node& json) {
  const auto list = [&](std::string_view name, std::vector<int>& out, int min) {
    const auto* values = json.find(name);
    if (!values)
      return false;
    for (const auto& item : values->items) {
      int value = min - 1;
      std::from_chars(item.raw.data(), item.raw.data() + item.raw.size(),
                      value);
      if (value < min)
        return false;
      out.push_back(value);
    }
    return !out.empty();
  };
  pattern_automaton out;
  const auto* direction = json.find("backward");
  if (!direction || !list("bounds", out.bounds, 0)
      || !list("columns", out.columns, 1) || !list("table", out.table, matched))
    return {};
  out.backward = direction->raw == "true";
  const auto last_row =
      std::ssize(out.table) - std::ranges::max(out.columns) - 1;
  if (out.bounds[0] != 0 || !std::ranges::is_sorted(out.bounds)
      || out.bounds.size() != out.columns.size() || last_row < 0
      || std::ranges::max(out.table) > last_row)
    return {};
  return out;
}

} // namespace postrider
