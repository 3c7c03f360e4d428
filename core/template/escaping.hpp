#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::templates {

/// The syntax around a piece of text.
enum class escaping : std::uint8_t {
  none,
  json, ///< inside a string
  header,
  url,
  xml,
  slack,
  markdown,
};

/// Appends `text` so that it has no meaning in that syntax.
void append_escaped(std::string& out, std::string_view text, escaping syntax);

} // namespace postrider::templates
