#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace postrider {

/// One value of a JSON text.
struct json_node {
  enum class type : std::uint8_t {
    null,
    boolean,
    number,
    string,
    array,
    object
  };

  type what = type::null;
  std::string_view name; ///< of a member of an object
  std::string_view text; ///< what a string stands for; of others as written
  std::string_view raw;  ///< as written
  /// Of an object its members as PostgreSQL's `jsonb` has them: the shorter
  /// names first, then by their bytes; of two with one name the latter.
  std::vector<json_node> items;

  /// Null when it has no such member.
  const json_node* find(std::string_view member) const;
};

/// An order in which two values are equal just where JSON says so: 1 is 1.0.
std::strong_ordering compare(const json_node& a, const json_node& b);

/// A JSON text taken apart. Not to be copied or moved: it points into itself,
/// and into the text.
class json_tree {
public:
  /// `text` has been found to be JSON, nested less than 1024 deep, and has to
  /// outlive this.
  explicit json_tree(std::string_view text);
  json_tree(const json_tree&) = delete;
  json_tree& operator=(const json_tree&) = delete;

  /// Whether PostgreSQL's `jsonb` could hold it: it has no `\u0000`, no half of
  /// a surrogate pair and no number out of range. If not, `root` is not whole.
  bool fits() const { return fits_; }
  const json_node& root() const { return root_; }

private:
  class reader;

  std::deque<std::string> unescaped_;
  json_node root_;
  bool fits_ = true;
};

} // namespace postrider
