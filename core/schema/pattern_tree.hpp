#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <vector>

namespace postrider {

/// A set of code points as ascending bounds: the first opens a range, the
/// second is just past its end, and so on.
using code_point_set = std::vector<char32_t>;
inline constexpr char32_t code_point_end = 0x110000;

/// A parsed regular expression. Anchors and word boundaries are lookarounds.
struct pattern_node {
  enum class kind : std::uint8_t {
    character,
    sequence,
    choice,
    repeat,
    lookahead,
    lookbehind
  };

  kind what = kind::sequence;
  std::vector<pattern_node> parts = {};
  code_point_set characters = {};
  bool negated = false;                ///< of a lookaround
  bool has_property = false;           ///< `characters` came from `\p`
  std::size_t min = 0;                 ///< of a repeat
  std::optional<std::size_t> max = {}; ///< of a repeat; none: unbounded

  bool is_lookaround() const { return what >= kind::lookahead; }
  /// `^` or `$`: no character precedes, or follows.
  bool is_anchor() const {
    return is_lookaround() && negated
           && parts[0].characters == code_point_set{0, code_point_end};
  }
};

/// Why a pattern is refused, as a predicate: `has a ( without a )`.
struct pattern_error : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Bounds the time and memory spent on compiling all patterns of one schema.
class pattern_budget {
public:
  static constexpr std::size_t limit = 20'000'000;

  void spend(std::size_t operations) {
    spent_ += operations;
    if (spent_ > limit)
      throw pattern_error{
          "is too complex, counting all patterns of the schema"};
  }

private:
  std::size_t spent_ = 0;
};

/// Parses ECMAScript syntax over code points, without backreferences. Also
/// accepts Python's `(?P<name>`, `\A`, `\Z`, `\z` and leading `(?is)`, which
/// pydantic passes through. `pattern` is valid UTF-8. Throws `pattern_error`.
pattern_node parse_pattern(std::string_view pattern, pattern_budget& budget);

} // namespace postrider
