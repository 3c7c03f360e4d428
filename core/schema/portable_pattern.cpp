#include "core/schema/portable_pattern.hpp"

#include "core/utf8.hpp"

#include <algorithm>

namespace postrider {

namespace {

class pattern_printer {
public:
  std::optional<std::string> run(const pattern_node& root) {
    if (!print(root, 1))
      return {};
    return std::move(out_);
  }

private:
  using kind = pattern_node::kind;

  // With repetitions expanded. PostgreSQL's compile time is quadratic in the
  // size, and can be exponential in the anchors within groups.
  static constexpr std::size_t max_size = 300;
  static constexpr std::size_t max_nested_anchors = 8;
  static constexpr std::size_t max_repeat = 255; // PostgreSQL's limit

  bool print(const pattern_node& node, std::size_t copies) {
    if (node.what == kind::sequence)
      return std::ranges::all_of(
          node.parts, [&](const auto& part) { return print(part, copies); });
    if (node.what == kind::repeat)
      return repeat(node, copies);
    size_ += copies;
    if (size_ > max_size)
      return false;
    if (node.what == kind::character)
      return !node.has_property && characters(node.characters);
    if (node.what == kind::choice)
      return choice(node, copies);
    out_ += node.what == kind::lookbehind ? '^' : '$';
    nested_anchors_ += depth_ > 1 ? copies : 0;
    return node.is_anchor() && nested_anchors_ <= max_nested_anchors;
  }

  bool choice(const pattern_node& node, std::size_t copies) {
    if (node.parts.size() * copies > 2 * max_size)
      return false;
    ++depth_;
    out_ += "(?:";
    for (const auto& part : node.parts) {
      if (!print(part, copies))
        return false;
      out_ += '|';
    }
    out_.back() = ')';
    --depth_;
    return true;
  }

  bool repeat(const pattern_node& node, std::size_t copies) {
    const auto times = std::max<std::size_t>(node.max.value_or(node.min), 1);
    if (times > max_repeat || !print(node.parts[0], copies * times))
      return false;
    out_ += '{' + std::to_string(node.min) + ','
            + (node.max ? std::to_string(*node.max) : "") + '}';
    return true;
  }

  /// Leaves out NUL and surrogates, which no payload can contain.
  bool characters(code_point_set bounds) {
    const auto is_surrogate = [](char32_t point) {
      return point >= 0xd800 && point < 0xe000;
    };
    out_ += '[';
    if (bounds.size() > 2 && bounds[0] == 0 && bounds[1] < 0xd800
        && bounds.back() == code_point_end) {
      out_ += '^';
      bounds.pop_back();
      bounds.erase(bounds.begin());
    }
    const auto before = out_.size();
    for (std::size_t i = 0; i < bounds.size(); i += 2) {
      const char32_t first =
          is_surrogate(bounds[i]) ? 0xe000 : std::max<char32_t>(bounds[i], 1);
      const char32_t last =
          is_surrogate(bounds[i + 1] - 1) ? 0xd7ff : bounds[i + 1] - 1;
      if (first <= last)
        literal(first);
      if (first < last) {
        out_ += '-';
        literal(last);
      }
    }
    out_ += ']';
    return out_.size() > before + 1;
  }

  void literal(char32_t point) {
    if (std::u32string_view{U"\\^[]-"}.find(point) != std::u32string_view::npos)
      out_ += '\\';
    append_utf8(out_, point);
  }

  std::string out_;
  std::size_t size_ = 0;
  std::size_t nested_anchors_ = 0;
  int depth_ = 0;
};

} // namespace

std::optional<std::string> portable_pattern(const pattern_node& pattern) {
  return pattern_printer{}.run(pattern);
}

} // namespace postrider
