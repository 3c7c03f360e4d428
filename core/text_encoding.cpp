#include "core/text_encoding.hpp"

#include "core/utf8.hpp"

#include <array>

namespace postrider {

std::string_view trim_pasted(std::string_view text) {
  static constexpr std::array<std::string_view, 7> spaces{
      " ", "\t", "\r", "\n", "\xc2\xa0", "\xe2\x80\x8b", "\xef\xbb\xbf"};
  const auto visible = [](char c) { return c > ' ' && c <= '~'; };
  while (!text.empty() && !(visible(text.front()) && visible(text.back()))) {
    const auto before = text.size();
    for (const auto space : spaces) {
      if (text.starts_with(space))
        text.remove_prefix(space.size());
      if (text.ends_with(space))
        text.remove_suffix(space.size());
    }
    if (text.size() == before)
      break;
  }
  return text;
}

std::string windows1252_to_utf8(std::string_view bytes) {
  constexpr std::u32string_view from_0x80 = U"€?‚ƒ„…†‡ˆ‰Š‹Œ?Ž??‘’“”•–—˜™š›œ?žŸ";
  static_assert(from_0x80.size() == 0x20);
  std::string out;
  for (const char c : bytes) {
    const char32_t byte = static_cast<unsigned char>(c);
    append_utf8(out,
                byte >= 0x80 && byte < 0xa0 ? from_0x80[byte - 0x80] : byte);
  }
  return out;
}

} // namespace postrider
