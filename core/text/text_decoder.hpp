#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace postrider {

/// Converts a text file to UTF-8, chunk by chunk. UTF-16 and UTF-32 are
/// detected by their byte order mark, or by the zero bytes of an initial ASCII
/// character. Other input passes through unchanged. Marks are kept as U+FEFF.
class text_decoder {
public:
  /// Appends to `out`; an empty chunk ends the input. Returns false for
  /// malformed UTF-16 or UTF-32, after appending everything before the error.
  bool decode(std::string_view chunk, std::string& out);

private:
  void detect_encoding();
  bool append_unit(char32_t unit, std::string& out);

  std::string pending_;
  std::size_t unit_size_ = 0; ///< 0 until detected
  bool big_endian_ = false;
  char32_t high_surrogate_ = 0;
};

/// Removes byte order marks from the start of every line, where concatenating
/// files leaves them.
std::string remove_byte_order_marks(std::string_view text);

/// Without surrounding spaces, tabs and line endings.
std::string_view trim_whitespace(std::string_view text);

/// With ASCII letters in lower case, for comparing keywords.
std::string fold_case(std::string_view text);

} // namespace postrider
