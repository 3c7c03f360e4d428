#include "core/text/escapes.hpp"

#include "core/utf8.hpp"

#include <charconv>
#include <cstdint>
#include <utility>

namespace postrider {

namespace {

struct decoded_escape {
  std::string bytes;
  std::size_t length = 0; ///< in the original; 0: there is no escape
};

std::optional<std::uint16_t> escape_number(std::string_view digits, int base) {
  std::uint16_t out = 0;
  const auto* end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, out, base);
  if (read.ec != std::errc{} || read.ptr != end)
    return std::nullopt;
  return out;
}

decoded_escape code_point_escape(std::string_view digits, int base,
                                 std::size_t length) {
  const auto point = escape_number(digits, base);
  if (!point || (*point >= 0xd800 && *point <= 0xdfff))
    return {};
  decoded_escape out{{}, length};
  append_utf8(out.bytes, *point);
  return out;
}

decoded_escape html_escape(std::string_view text) {
  constexpr std::pair<std::string_view, const char*> named[] = {
      {"&amp;", "&"},   {"&lt;", "<"},   {"&gt;", ">"},
      {"&quot;", "\""}, {"&apos;", "'"},
  };
  for (const auto& [name, meaning] : named)
    if (text.starts_with(name))
      return {meaning, name.size()};
  const auto end = text.substr(0, 10).find(';');
  if (!text.starts_with("&#") || end == text.npos)
    return {};
  if (text[2] == 'x' || text[2] == 'X')
    return code_point_escape(text.substr(3, end - 3), 16, end + 1);
  return code_point_escape(text.substr(2, end - 2), 10, end + 1);
}

decoded_escape escape_at(std::string_view text) {
  if (text[0] == '&')
    return html_escape(text);
  if (text[0] == '%' && text.size() >= 3)
    if (const auto byte = escape_number(text.substr(1, 2), 16))
      return {std::string(1, static_cast<char>(*byte)), 3};
  if (text[0] != '\\' || text.size() < 2)
    return {};
  if (text[1] == 'u' && text.size() >= 6)
    return code_point_escape(text.substr(2, 4), 16, 6);
  if (std::string_view{R"(/\"')"}.find(text[1]) != std::string_view::npos)
    return {std::string(1, text[1]), 2};
  return {};
}

} // namespace

std::optional<decoded_text> decode_escapes(std::string_view text) {
  if (text.find_first_of("\\%&") == text.npos)
    return std::nullopt;
  decoded_text out;
  for (std::size_t at = 0; at < text.size();) {
    const auto [bytes, length] = escape_at(text.substr(at));
    out.text += length > 0 ? std::string_view{bytes} : text.substr(at, 1);
    out.offsets.resize(out.text.size(), at);
    at += length > 0 ? length : 1;
  }
  if (out.text.size() == text.size())
    return std::nullopt;
  out.offsets.push_back(text.size());
  return out;
}

} // namespace postrider
