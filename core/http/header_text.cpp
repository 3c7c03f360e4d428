#include "core/http/header_text.hpp"

namespace postrider {

std::string percent_encode(std::string_view text, std::string_view also) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string out;
  out.reserve(text.size());
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (byte >= ' ' && byte <= '~' && also.find(c) == std::string_view::npos)
      out += c;
    else
      out.append({'%', digits[byte / 16], digits[byte % 16]});
  }
  return out;
}

bool is_header_text(std::string_view text) {
  for (const char c : text)
    if (c < ' ' || c > '~' || c == '%')
      return false;
  return !text.starts_with(' ') && !text.ends_with(' ');
}

std::string header_text(std::string_view text) {
  auto out = percent_encode(text, "%");
  // HTTP parsers trim values.
  if (out.ends_with(' '))
    out.replace(out.size() - 1, 1, "%20");
  if (out.starts_with(' '))
    out.replace(0, 1, "%20");
  return out;
}

} // namespace postrider
