// Text that passes the limits is shallow for the TOML parser too, and does not
// crash it.
#include "config/toml_limits.hpp"
#include "core/utf8.hpp"
#include "tests/fuzz/pieces.hpp"

#include <toml++/toml.h>

#include <algorithm>

using namespace postrider;

namespace {

// NOLINTNEXTLINE(misc-no-recursion): the input is short
std::size_t key_depth(const toml::node& node) {
  std::size_t deepest = 0;
  if (const auto* table = node.as_table())
    for (const auto& [name, member] : *table)
      deepest = std::max(deepest, 1 + key_depth(member));
  else if (const auto* array = node.as_array())
    for (const auto& element : *array)
      deepest = std::max(deepest, key_depth(element));
  return deepest;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = std::string{fuzz::text_of(data, size)} + '\n';
  const config::toml_limits limits{.depth = 4};
  if (config::find_excess(text, limits)
      || find_invalid_utf8(text) != std::string::npos)
    return 0;
  try {
    fuzz::always(key_depth(toml::parse(text)) <= limits.depth,
                 "accepted text is within the depth limit");
  } catch (const toml::parse_error&) {
    return 0;
  }
  return 0;
}
