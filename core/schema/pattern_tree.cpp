#include "core/schema/pattern_tree.hpp"

#include "core/utf8.hpp"

#include <unicode/uniset.h>
#include <unicode/utf16.h>

#include <charconv>
#include <string>

namespace postrider {

namespace {

class pattern_parser {
public:
  pattern_parser(std::string_view pattern, pattern_budget& budget)
      : rest_{pattern}, budget_{budget} {}

  pattern_node run() {
    const bool both = take("(?is)") || take("(?si)");
    ignore_case_ = both || take("(?i)");
    dot_all_ = both || take("(?s)");
    auto out = alternatives(0);
    if (!rest_.empty())
      throw pattern_error{"has a ) without a ("};
    return out;
  }

private:
  using kind = pattern_node::kind;
  using set = icu::UnicodeSet;

  static constexpr int max_depth = 16;
  static constexpr UChar32 last_point = 0x10ffff;

  static pattern_node wrap(kind what, pattern_node part, bool negated = false) {
    pattern_node out{.what = what, .negated = negated};
    out.parts.push_back(std::move(part));
    return out;
  }

  static set of_ranges(std::u16string_view pairs) {
    set out;
    for (std::size_t i = 0; i < pairs.size(); i += 2)
      out.add(pairs[i], pairs[i + 1]);
    return out;
  }

  static set word_characters() { return of_ranges(u"09AZaz__"); }

  pattern_node character(const set& points) {
    budget_.spend(50 + 2 * static_cast<std::size_t>(points.getRangeCount()));
    pattern_node out{.what = kind::character, .has_property = has_property_};
    for (int i = 0; i < points.getRangeCount(); ++i) {
      out.characters.push_back(static_cast<char32_t>(points.getRangeStart(i)));
      out.characters.push_back(
          static_cast<char32_t>(points.getRangeEnd(i) + 1));
    }
    return out;
  }

  set with_other_cases(set points) {
    if (ignore_case_) {
      budget_.spend(static_cast<std::size_t>(points.size()));
      points.closeOver(USET_CASE_INSENSITIVE).removeAllStrings();
    }
    return points;
  }

  pattern_node alternatives(int depth) {
    if (depth > max_depth)
      throw pattern_error{"has groups nested more than 16 deep"};
    pattern_node out{kind::choice};
    do {
      budget_.spend(50);
      auto& sequence = out.parts.emplace_back();
      while (!rest_.empty() && !next_is("|)"))
        sequence.parts.push_back(term(depth));
    } while (take("|"));
    return out;
  }

  pattern_node term(int depth) {
    if (quantifier())
      throw pattern_error{"has a quantifier with nothing to repeat"};
    auto part = atom(depth);
    auto repeat = quantifier();
    if (!repeat)
      return part;
    if (part.is_anchor())
      throw pattern_error{"has a quantifier on an anchor"};
    take("?"); // laziness does not change whether there is a match
    repeat->parts.push_back(std::move(part));
    return *std::move(repeat);
  }

  std::optional<pattern_node> quantifier() {
    if (take("*"))
      return pattern_node{kind::repeat};
    if (take("+"))
      return pattern_node{.what = kind::repeat, .min = 1};
    if (take("?"))
      return pattern_node{.what = kind::repeat, .max = 1};
    const auto before = rest_;
    if (!take("{"))
      return {};
    const auto min = count();
    const auto max = take(",") ? count() : min;
    if (!take("}") || (!min && !max)) {
      rest_ = before; // a literal brace
      return {};
    }
    if (!min)
      throw pattern_error{"has {,n}, on which dialects differ: write {0,n}"};
    if (max && *max < *min)
      throw pattern_error{"has a { } quantifier that is out of order"};
    return pattern_node{.what = kind::repeat, .min = *min, .max = max};
  }

  std::optional<std::size_t> count() {
    std::uint16_t out = 0;
    const auto [stop, error] =
        std::from_chars(rest_.data(), rest_.data() + rest_.size(), out);
    if (error == std::errc::result_out_of_range)
      throw pattern_error{"has a quantifier above 65535: use maxLength"};
    if (error != std::errc{})
      return {};
    rest_.remove_prefix(static_cast<std::size_t>(stop - rest_.data()));
    return out;
  }

  pattern_node atom(int depth) {
    if (take("("))
      return group(depth);
    if (take("["))
      return character(bracket());
    if (take("."))
      return character(
          of_ranges(dot_all_ ? u"" : u"\n\n\r\r\u2028\u2029").complement());
    if (take("^") || take("\\A"))
      return wrap(kind::lookbehind, character({0, last_point}), true);
    if (take("$") || take("\\Z") || take("\\z"))
      return wrap(kind::lookahead, character({0, last_point}), true);
    if (take("\\b"))
      return word_boundary(true);
    if (take("\\B"))
      return word_boundary(false);
    return character(member());
  }

  pattern_node word_boundary(bool wanted) {
    const auto letter = character(word_characters());
    budget_.spend(500);
    pattern_node out{kind::choice};
    for (const bool negated : {false, true})
      out.parts.push_back({kind::sequence,
                           {wrap(kind::lookbehind, letter, negated),
                            wrap(kind::lookahead, letter, negated != wanted)}});
    return out;
  }

  pattern_node group(int depth) {
    const auto body = [&] {
      auto out = alternatives(depth + 1);
      if (!take(")"))
        throw pattern_error{"has a ( without a )"};
      return out;
    };
    if (const bool negated = take("?!"); negated || take("?="))
      return wrap(kind::lookahead, body(), negated);
    if (const bool negated = take("?<!"); negated || take("?<="))
      return wrap(kind::lookbehind, body(), negated);
    if (take("?<") || take("?P<"))
      until('>');
    else if (take("?") && !take(":"))
      throw pattern_error{"has an unsupported (? group"};
    return body();
  }

  set bracket() {
    const bool negated = take("^");
    set out;
    while (!take("]")) {
      if (rest_.empty())
        throw pattern_error{"has a [ without a ]"};
      if (at_posix_class())
        throw pattern_error{"has a POSIX class such as [:alpha:], which "
                            "ECMAScript lacks: list the characters"};
      out.addAll(range());
      budget_.spend(static_cast<std::size_t>(out.getRangeCount()));
    }
    if (negated)
      out.complement();
    return out;
  }

  bool at_posix_class() const {
    if (!rest_.starts_with("[:"))
      return false;
    const auto end = rest_.find_first_not_of("abcdefghijklmnopqrstuvwxyz", 2);
    return end > 2 && end != rest_.npos && rest_.substr(end).starts_with(":]");
  }

  /// A hyphen next to a class is literal, as in `[\w-.]`.
  set range() {
    const auto hyphen = [&] {
      return rest_.size() > 1 && !rest_.starts_with("-]") && take("-");
    };
    if (auto points = class_escape())
      return hyphen() ? points->add('-').addAll(member()) : *points;
    const auto first = literal();
    if (!hyphen())
      return with_other_cases({first, first});
    if (auto points = class_escape())
      return points->add('-').addAll(with_other_cases({first, first}));
    const auto last = literal();
    if (last < first)
      throw pattern_error{"has a range within [ ] that is out of order"};
    return with_other_cases({first, last});
  }

  set member() {
    if (auto points = class_escape())
      return *points;
    const auto point = literal();
    return with_other_cases({point, point});
  }

  std::optional<set> class_escape() {
    const bool negated = rest_.size() > 1 && rest_[1] < 'a';
    set out;
    if (take("\\d") || take("\\D"))
      out = of_ranges(u"09");
    else if (take("\\w") || take("\\W"))
      out = word_characters();
    else if (take("\\s") || take("\\S"))
      out = of_ranges(u"\t\r\u2000\u200a")
                .addAll(icu::UnicodeString{
                    u" \u00a0\u1680\u2028\u2029\u202f\u205f\u3000\ufeff"});
    else if (take("\\p{") || take("\\P{"))
      out = with_other_cases(property(until('}')));
    else
      return {};
    return negated ? out.complement() : out;
  }

  set property(std::string_view name) {
    budget_.spend(20'000);
    has_property_ = true;
    const auto text = "\\p{" + std::string{first_code_points(name, 80)} + '}';
    auto status = U_ZERO_ERROR;
    set out{icu::UnicodeString::fromUTF8(text), status};
    if (U_FAILURE(status) || out.hasStrings())
      throw pattern_error{"has the unknown Unicode property " + text};
    return out;
  }

  UChar32 literal() {
    if (take("\\")) {
      if (rest_.empty())
        throw pattern_error{"ends in a \\"};
      if (next_is("0123456789") || next_is_letter())
        return escape();
    }
    return static_cast<UChar32>(take_code_point(rest_));
  }

  UChar32 escape() {
    if (next_is("123456789k"))
      throw pattern_error{"has a backreference, which cannot be matched in "
                          "linear time"};
    if (take("u{"))
      return hex(until('}'));
    const auto letter = rest_.front();
    rest_.remove_prefix(1);
    if (letter == 'x')
      return fixed_hex(2);
    if (letter == 'u')
      return utf16_escape();
    if (letter == 'c' && next_is_letter())
      return static_cast<UChar32>(take_code_point(rest_) % 32);
    if (letter == '0' && !next_is("0123456789"))
      return 0;
    const auto index = std::string_view{"btnvfr"}.find(letter);
    if (index == std::string_view::npos)
      throw pattern_error{std::string{"has the unsupported escape \\"}
                          + letter};
    return '\b' + static_cast<UChar32>(index);
  }

  UChar32 utf16_escape() {
    const auto high = fixed_hex(4);
    const auto after = rest_;
    if (U16_IS_LEAD(high) && take("\\u"))
      if (const auto low = fixed_hex(4); U16_IS_TRAIL(low))
        return 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
    rest_ = after;
    return high;
  }

  UChar32 fixed_hex(std::size_t length) {
    const auto out = hex(rest_.size() < length ? "" : rest_.substr(0, length));
    rest_.remove_prefix(length);
    return out;
  }

  static UChar32 hex(std::string_view digits) {
    unsigned out = 0;
    const auto* end = digits.data() + digits.size();
    const auto [stop, error] = std::from_chars(digits.data(), end, out, 16);
    if (error != std::errc{} || stop != end || out >= code_point_end)
      throw pattern_error{"has an invalid \\x or \\u escape"};
    return static_cast<UChar32>(out);
  }

  std::string_view until(char end) {
    const auto length = rest_.find(end);
    if (length == rest_.npos)
      throw pattern_error{std::string{"lacks a closing "} + end};
    const auto out = rest_.substr(0, length);
    rest_.remove_prefix(length + 1);
    return out;
  }

  bool next_is(std::string_view any) const {
    return !rest_.empty() && any.find(rest_.front()) != any.npos;
  }

  bool next_is_letter() const {
    return !rest_.empty() && (rest_[0] | 0x20) >= 'a'
           && (rest_[0] | 0x20) <= 'z';
  }

  bool take(std::string_view text) {
    if (!rest_.starts_with(text))
      return false;
    rest_.remove_prefix(text.size());
    return true;
  }

  std::string_view rest_;
  pattern_budget& budget_;
  bool ignore_case_ = false;
  bool dot_all_ = false;
  bool has_property_ = false;
};

} // namespace

pattern_node parse_pattern(std::string_view pattern, pattern_budget& budget) {
  return pattern_parser{pattern, budget}.run();
}

} // namespace postrider
