#include "core/schema/portable_pattern.hpp"

#include "core/utf8.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

namespace postrider {

namespace {

constexpr int deepest = 16;
// PostgreSQL's time to compile one grows with the square of it.
constexpr std::size_t largest = 300;
constexpr std::size_t most_repeated = 255; // PostgreSQL's bound

// What stands between the brackets. The blanks are those of ECMA-262.
constexpr std::string_view digit_range = "0-9";
constexpr std::string_view word_ranges = "0-9A-Za-z_";
constexpr std::string_view blanks =
    "\t-\r \u00a0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000\ufeff";
constexpr std::string_view line_ends = "\n\r\u2028\u2029";

/// What `\d` and its like hold; empty for no such letter.
std::string_view class_of(char32_t letter) {
  switch (letter) {
  case 'd':
  case 'D':
    return digit_range;
  case 'w':
  case 'W':
    return word_ranges;
  case 's':
  case 'S':
    return blanks;
  default:
    return {};
  }
}

bool is_opposite(char32_t letter) {
  return letter < 'a';
}

void append_literal(std::string& out, char32_t point) {
  if (point < 0x80
      && std::string_view{"\\^$.[]|()?*+{}-"}.find(static_cast<char>(point))
             != std::string_view::npos)
    out += '\\';
  append_utf8(out, point);
}

/// Walks once over a pattern; the sizes that its steps return are those of
/// what they read, with repetitions written out.
class translator {
public:
  explicit translator(std::string_view pattern) : rest_{pattern} {}

  portable_pattern run() {
    alternatives(0);
    if (!rest_.empty())
      fail("has a ) without a (");
    if (!fault_.empty())
      return {{}, fault_};
    return {std::move(out_), {}};
  }

private:
  std::size_t alternatives(int depth) {
    if (depth > deepest)
      return fail("has groups nested too deeply");
    std::size_t size = 1;
    while (!rest_.empty() && rest_.front() != ')') {
      if (take('|'))
        out_ += '|';
      else
        size += repeated(depth);
      if (size > largest)
        return fail("is too large once its repetitions are expanded");
    }
    return size;
  }

  std::size_t repeated(int depth) {
    const bool anchor = rest_.front() == '^' || rest_.front() == '$';
    const auto size = atom(depth);
    const auto times = repetition();
    if (times && anchor)
      return fail("has a quantifier on an anchor");
    if (times && repetition())
      return fail("has consecutive quantifiers");
    return size * times.value_or(1);
  }

  /// How often at most, for the size; nothing where nothing is repeated.
  std::optional<std::size_t> repetition() {
    if (rest_.empty())
      return {};
    std::size_t most = 1;
    if (take('{')) {
      const auto least = number();
      if (!least)
        return fail("has a { that does not start a quantifier such as {2}, "
                    "{2,} or {2,5}: escape it as \\{");
      most = *least;
      out_ += '{' + std::to_string(*least);
      if (take(',')) {
        out_ += ',';
        if (const auto upper = number()) {
          most = *upper;
          out_ += std::to_string(*upper);
        }
      }
      if (!take('}') || most < *least || most > most_repeated)
        return fail(
            "has a { } quantifier that is unclosed, out of order or above 255");
      out_ += '}';
    } else if (std::string_view{"*+?"}.find(rest_.front()) != rest_.npos) {
      out_ += rest_.front();
      rest_.remove_prefix(1);
    } else {
      return {};
    }
    take('?'); // lazy or not, what matches is the same
    return std::max<std::size_t>(most, 1);
  }

  std::optional<std::size_t> number() {
    std::size_t out = 0;
    const auto* end = rest_.data() + std::min<std::size_t>(rest_.size(), 6);
    const auto [stop, error] = std::from_chars(rest_.data(), end, out);
    if (error != std::errc{})
      return {};
    rest_.remove_prefix(static_cast<std::size_t>(stop - rest_.data()));
    return out;
  }

  std::size_t atom(int depth) {
    const auto point = take_code_point(rest_);
    switch (point) {
    case '(':
      return group(depth);
    case '[':
      return bracket();
    case '.':
      out_.append("[^").append(line_ends).append("]");
      return 1;
    case '^':
    case '$':
      out_ += static_cast<char>(point);
      return 1;
    case '\\':
      return escape();
    case '*':
    case '+':
    case '?':
      return fail("has a quantifier with nothing to repeat");
    case '{':
    case '}':
    case ']':
      return fail("has an unescaped {, } or ]: use \\{, \\} or \\]");
    default:
      append_literal(out_, point);
      return 1;
    }
  }

  std::size_t group(int depth) {
    if (take('?') && !take(':'))
      return fail("has an unsupported (? group: only (?: is allowed");
    out_ += "(?:";
    const auto size = alternatives(depth + 1);
    if (!take(')'))
      return fail("has a ( without a )");
    out_ += ')';
    return size;
  }

  std::size_t escape() {
    if (rest_.empty())
      return fail("ends in a \\");
    const auto letter = static_cast<unsigned char>(rest_.front());
    if (const auto held = class_of(letter); !held.empty()) {
      rest_.remove_prefix(1);
      out_.append(is_opposite(letter) ? "[^" : "[").append(held).append("]");
    } else if (const auto point = escaped()) {
      append_literal(out_, *point);
    }
    return 1;
  }

  /// The code point that an escape stands for, behind its backslash.
  std::optional<char32_t> escaped() {
    constexpr std::string_view letters = "tnrfv";
    constexpr std::string_view meant = "\t\n\r\f\v";
    const auto point = take_code_point(rest_);
    if (point == 'x' || point == 'u') {
      const std::size_t length = point == 'x' ? 2 : 4;
      unsigned out = 0;
      const auto digits = rest_.substr(0, length);
      const auto* end = digits.data() + digits.size();
      const auto [stop, error] = std::from_chars(digits.data(), end, out, 16);
      if (error != std::errc{} || stop != end || digits.size() < length
          || out == 0 || (out >= 0xd800 && out <= 0xdfff)) {
        fail("has an invalid \\x or \\u escape: expected a character code of "
             "two or four hex digits");
        return {};
      }
      rest_.remove_prefix(length);
      return out;
    }
    if (point < 0x80)
      if (const auto known = letters.find(static_cast<char>(point));
          known != letters.npos)
        return static_cast<unsigned char>(meant[known]);
    if (point >= 0x80 || point == '_' || (point >= '0' && point <= '9')
        || (point >= 'A' && point <= 'Z') || (point >= 'a' && point <= 'z')) {
      fail("has an unsupported escape sequence");
      return {};
    }
    return point;
  }

  std::size_t bracket() {
    out_ += take('^') ? "[^" : "[";
    if (rest_.starts_with(']'))
      return fail("has an empty [ ]");
    while (!take(']')) {
      if (rest_.empty())
        return fail("has a [ without a ]");
      const auto letter = rest_.size() > 1 && rest_.front() == '\\'
                              ? static_cast<unsigned char>(rest_[1])
                              : 0U;
      if (const auto held = class_of(letter); held.empty())
        range();
      else if (is_opposite(letter))
        return fail("has a \\D, \\W or \\S within [ ]");
      else
        held_class(held);
    }
    out_ += ']';
    return 1;
  }

  void held_class(std::string_view held) {
    rest_.remove_prefix(2);
    out_ += held;
    if (rest_.starts_with('-') && !rest_.starts_with("-]"))
      fail("has a range within [ ] that begins with a class");
  }

  /// One character within brackets, or two with all between them.
  void range() {
    const auto first = member();
    if (!first)
      return;
    append_literal(out_, *first);
    if (!rest_.starts_with('-') || rest_.starts_with("-]"))
      return;
    rest_.remove_prefix(1);
    const auto last = member();
    if (last && *last < *first)
      fail("has a range within [ ] that is out of order");
    if (last) {
      out_ += '-';
      append_literal(out_, *last);
    }
  }

  std::optional<char32_t> member() {
    if (rest_.empty()) {
      fail("has a [ without a ]");
      return {};
    }
    const auto point = take_code_point(rest_);
    if (point != '\\')
      return point;
    if (rest_.empty()) {
      fail("ends in a \\");
      return {};
    }
    return escaped();
  }

  bool take(char what) {
    if (!rest_.starts_with(what))
      return false;
    rest_.remove_prefix(1);
    return true;
  }

  /// Ends the walk; the first fault counts.
  std::size_t fail(std::string_view fault) {
    if (fault_.empty())
      fault_ = fault;
    rest_ = {};
    return 0;
  }

  std::string_view rest_;
  std::string out_;
  std::string_view fault_;
};

} // namespace

portable_pattern translate_pattern(std::string_view pattern) {
  return translator{pattern}.run();
}

} // namespace postrider
