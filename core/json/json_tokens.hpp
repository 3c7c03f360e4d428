#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace postrider::api {

/// Checks and skips JSON tokens, but does not check UTF-8. The text must be
/// followed by a NUL, as in a `std::string`: no token has one, so it ends every
/// loop.
class json_tokens {
public:
  explicit json_tokens(std::string_view text)
      : at_{text.data()}, end_{text.data() + text.size()} {}

  const char* position() const { return at_; }

  /// Skips whitespace and returns the next byte.
  char peek() {
    if (*at_ <= ' ') [[unlikely]]
      while (*at_ == ' ' || *at_ == '\n' || *at_ == '\r' || *at_ == '\t')
        ++at_;
    return *at_;
  }

  bool at_end() { return peek() == '\0' && at_ == end_; }

  bool take(char token) {
    return skip(token) || (peek() == token && skip(token));
  }

  /// Call `peek` first.
  bool take_scalar() {
    bool has_escape = false;
    if (skip('"'))
      return finish_string(has_escape);
    if (*at_ <= '9')
      return skip_number();
    return skip("true") || skip("false") || skip("null");
  }

  /// Continues after the opening quote.
  bool finish_string(bool& has_escape) {
    for (;;) {
      skip_plain_text();
      if (skip('"')) [[likely]]
        return true;
      has_escape = true;
      if (!skip('\\') || !finish_escape())
        return false;
    }
  }

private:
  bool skip(char byte) {
    if (*at_ != byte)
      return false;
    ++at_;
    return true;
  }

  bool skip(std::string_view word) {
    if (end_ - at_ < std::ssize(word)
        || std::memcmp(at_, word.data(), word.size()) != 0)
      return false;
    at_ += word.size();
    return true;
  }

  bool skip_between(char low, char high) {
    return *at_ >= low && *at_ <= high && skip(*at_);
  }

  bool skip_digits() {
    const auto* start = at_;
    while (*at_ >= '0' && *at_ <= '9')
      ++at_;
    return at_ != start;
  }

  bool skip_number() {
    skip('-');
    if ((!skip('0') && !skip_digits()) || (skip('.') && !skip_digits()))
      return false;
    if (!skip('e') && !skip('E'))
      return true;
    if (!skip('+'))
      skip('-');
    return skip_digits();
  }

  bool finish_escape() {
    if (!skip('u'))
      return skip('"') || skip('\\') || skip('/') || skip('n') || skip('r')
             || skip('t') || skip('b') || skip('f');
    for (int digit = 0; digit < 4; ++digit)
      if (!skip_between('0', '9') && !skip_between('a', 'f')
          && !skip_between('A', 'F'))
        return false;
    return true;
  }

  /// Stops at a quote, a backslash or a control character.
  void skip_plain_text() {
    constexpr std::uint64_t each = 0x0101'0101'0101'0101;
    for (; std::endian::native == std::endian::little && end_ - at_ >= 8;
         at_ += 8) {
      std::uint64_t word = 0;
      std::memcpy(&word, at_, 8);
      // A stop borrows, which sets its high bit. The XOR with 2 puts the quote
      // just above the control characters.
      const auto borrows =
          ((word ^ each * 2) - each * 0x21) | ((word ^ each * '\\') - each);
      if (const auto stops = borrows & ~word & each * 0x80) {
        at_ += static_cast<unsigned>(std::countr_zero(stops)) / 8;
        return;
      }
    }
    while (static_cast<unsigned char>(*at_) >= ' ' && *at_ != '"'
           && *at_ != '\\')
      ++at_;
  }

  const char* at_;
  const char* end_;
};

} // namespace postrider::api
