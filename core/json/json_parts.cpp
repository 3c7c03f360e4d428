#include "core/json/json_parts.hpp"

#include <simdjson.h>

#include <algorithm>
#include <bit>

#ifdef __SSE2__
#include <emmintrin.h>
#endif

namespace postrider::api {

namespace {

/// Steps through JSON without checking it, and never leaves the text.
class walker {
public:
  explicit walker(std::string_view text) : text_{text} {}

  /// Skips white space, commas, colons: what stands between two values.
  bool at_end() {
    while (at_ < text_.size()
           && std::string_view{" \n\r\t,:"}.find(text_[at_]) != text_.npos)
      ++at_;
    return at_ >= text_.size() || text_[at_] == ']' || text_[at_] == '}';
  }

  std::string_view rest() const { return text_.substr(at_); }

  json_value next() {
    auto start = at_;
    auto first = text_[at_];
    if (first == '"')
      skip_string();
    else if (first == '{' || first == '[')
      skip_nested();
    else
      at_ = std::min(text_.find_first_of(" \n\r\t,:]}", at_), text_.size());
    return {json_kind_of(first), text_.substr(start, at_ - start)};
  }

private:
  void skip_string() {
    auto from = at_ + 1;
    for (;;) {
      auto quote = text_.find('"', from);
      if (quote == text_.npos) {
        from = text_.size();
        break;
      }
      auto plain = quote;
      while (plain > from && text_[plain - 1] == '\\')
        --plain;
      from = quote + 1;
      // An odd number of backslashes escapes the quote.
      if ((quote - plain) % 2 == 0)
        break;
    }
    at_ = from;
  }

  /// Skips to about the next bracket or backslash, and notes the quotes passed.
  void skip_plain([[maybe_unused]] bool& in_string) {
#ifdef __SSE2__
    while (at_ + 16 <= text_.size()) {
      const auto block =
          _mm_loadu_si128(reinterpret_cast<const __m128i*>(text_.data() + at_));
      const auto find = [](__m128i in, char c) {
        return static_cast<unsigned>(
            _mm_movemask_epi8(_mm_cmpeq_epi8(in, _mm_set1_epi8(c))));
      };
      const auto folded = _mm_or_si128(block, _mm_set1_epi8('{' - '['));
      const auto stops =
          find(folded, '{') | find(folded, '}') | find(block, '\\');
      in_string ^=
          __builtin_parity(find(block, '"') & (stops - 1) & ~stops) != 0;
      if (stops != 0) {
        at_ += static_cast<std::size_t>(std::countr_zero(stops));
        return;
      }
      at_ += 16;
    }
#endif
  }

  void skip_nested() {
    bool in_string = false;
    ++at_;
    for (std::size_t depth = 1; depth != 0;) {
      skip_plain(in_string);
      if (at_ >= text_.size()) {
        at_ = text_.size();
        return;
      }
      const char c = text_[at_++];
      if (c == '\\')
        ++at_;
      else if (c == '"')
        in_string = !in_string;
      else if (!in_string && (c == '{' || c == '['))
        ++depth;
      else if (!in_string && (c == '}' || c == ']'))
        --depth;
    }
  }

  std::string_view text_;
  std::size_t at_ = 0;
};

std::string_view inside(const json_value& value) {
  return value.text.substr(1, value.text.size() - 2);
}

/// A name that is no text equals none of ours, whatever stands for it.
std::string member_name(const json_value& key) {
  return unescape(key).value_or("\xef\xbf\xbd");
}

} // namespace

json_kind json_kind_of(char first) {
  switch (first) {
  case '{':
    return json_kind::object;
  case '[':
    return json_kind::array;
  case '"':
    return json_kind::string;
  case 't':
  case 'f':
    return json_kind::boolean;
  case 'n':
    return json_kind::null;
  default:
    return json_kind::number;
  }
}

std::optional<json_value> json_cursor::next_element() {
  walker walk{rest_};
  if (walk.at_end())
    return std::nullopt;
  const auto value = walk.next();
  rest_ = walk.rest();
  return value;
}

std::optional<json_member> json_cursor::next_member() {
  const auto key = next_element();
  const auto value = next_element();
  if (!key || !value || key->text.size() < 2)
    return std::nullopt;
  return json_member{member_name(*key), *value};
}

std::vector<json_value> first_elements(std::string_view array,
                                       std::size_t most) {
  std::vector<json_value> result;
  walker walk{array.substr(array.empty() ? 0 : 1)};
  while (result.size() < most && !walk.at_end())
    result.push_back(walk.next());
  return result;
}

std::vector<json_member> members_of(const json_value& object) {
  std::vector<json_member> result;
  walker walk{inside(object)};
  while (!walk.at_end()) {
    auto key = walk.next();
    walk.at_end();
    result.push_back({member_name(key), walk.next()});
  }
  return result;
}

std::vector<json_value> elements_of(const json_value& array) {
  return first_elements(array.text, array.text.size());
}

std::optional<std::string> unescape(const json_value& string) {
  auto text = inside(string);
  if (text.find('\\') == text.npos)
    return std::string{text};
  thread_local simdjson::dom::parser parser;
  std::string_view plain;
  if (parser.parse(string.text.data(), string.text.size()).get(plain))
    return {};
  return std::string{plain};
}

} // namespace postrider::api
