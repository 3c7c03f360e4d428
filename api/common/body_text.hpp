#pragma once

#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"

#include <string>
#include <utility>

namespace postrider::api {

/// Leaves malformed input unchanged, for the JSON parser to explain.
inline void convert_to_utf8(std::string& body) {
  if (is_wide_text(body)) {
    text_decoder decoder;
    std::string text;
    if (decoder.decode(body, text) && decoder.decode({}, text))
      body = std::move(text);
  }
  if (const auto size = without_bom(body).size(); size < body.size())
    body.erase(0, body.size() - size);
}

} // namespace postrider::api
