#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

struct decoded_text {
  std::string text;
  /// Where each byte of `text` begins in the original; then its end.
  std::vector<std::size_t> offsets;
};

/// Decodes the escapes of JSON, URLs and HTML in a text of unknown format.
/// Anything malformed stays as it is. Nothing if the text has no escape.
std::optional<decoded_text> decode_escapes(std::string_view text);

} // namespace postrider
