#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// Where a page of a list starts, and where those before it did: so the way
/// back leads over the same pages, whatever the list is and has become. A
/// bounded number of them is remembered; further back is the first page.
class trail {
public:
  /// The first page.
  trail() = default;
  /// Nothing when the text is none that `text` made.
  static std::optional<trail> parse(std::string_view text);
  std::string text() const;

  /// Of the page's first row what is just before it; empty: there is nothing.
  const std::string& key() const { return keys_.front(); }
  bool first() const { return keys_.size() == 1 && keys_[0].empty(); }

  /// Of the next page, which starts behind `key`.
  trail next(std::string key) const;
  trail previous() const;

private:
  std::vector<std::string> keys_{""}; ///< this page's, then backwards
};

} // namespace postrider::api
