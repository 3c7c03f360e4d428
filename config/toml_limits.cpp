#include "config/toml_limits.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace postrider::config {

namespace {

/// The offset after the string that starts at `from`.
std::size_t end_of_toml_string(std::string_view text, std::size_t from) {
  const char quote = text[from];
  const std::string triple(3, quote);
  const bool is_multiline = text.substr(from).starts_with(triple);
  auto at = from + (is_multiline ? 3 : 1);
  for (; at < text.size(); ++at) {
    if (quote == '"' && text[at] == '\\')
      ++at;
    else if (!is_multiline && text[at] == quote)
      return at + 1;
    else if (!is_multiline && text[at] == '\n')
      return at;
    else if (is_multiline && text.substr(at).starts_with(triple))
      // The content may end in quotes.
      return std::min(text.find_first_not_of(quote, at), text.size());
  }
  return text.size();
}

/// Follows the path from the root to the current key or value.
class path_tracker {
public:
  struct extent {
    std::size_t depth = 0;
    std::size_t bytes = 0;
  };

  const extent& path() const { return path_; }

  void take_text(std::size_t bytes) {
    if (mode_ != mode::value)
      path_.bytes += bytes;
  }

  void take(char c) {
    if (c == '\n' && open_.empty())
      restart(table_, mode::key);
    else if (mode_ == mode::value || c == '}')
      take_in_value(c);
    else if (c != ' ' && c != '\t')
      take_in_key(c);
  }

private:
  enum class mode { header, key, value };
  struct container {
    extent path;
    mode members;
  };

  void restart(extent from, mode next) {
    path_ = from;
    mode_ = next;
  }

  void take_in_key(char c) {
    if (c == '[' && mode_ == mode::key && open_.empty()) {
      restart({}, mode::header);
    } else if (c == ']' && mode_ == mode::header) {
      table_ = {path_.depth + 1, path_.bytes};
      restart(table_, mode::value);
    } else if (c == '=') {
      restart({path_.depth + 1, path_.bytes}, mode::value);
    } else {
      path_.depth += c == '.' ? 1 : 0;
      ++path_.bytes;
    }
  }

  void take_in_value(char c) {
    if (c == '[')
      open_.push_back({{path_.depth + 1, path_.bytes}, mode::value});
    else if (c == '{')
      open_.push_back({path_, mode::key});
    if (open_.empty())
      return;
    if (c == '[' || c == '{' || c == ',') {
      restart(open_.back().path, open_.back().members);
    } else if (c == ']' || c == '}') {
      restart(open_.back().path, mode::value);
      open_.pop_back();
    }
  }

  extent table_;
  extent path_;
  mode mode_ = mode::key;
  std::vector<container> open_; ///< each is deeper than the one before
};

} // namespace

std::optional<toml_excess> find_excess(std::string_view text,
                                       const toml_limits& limits) {
  path_tracker tracker;
  for (std::size_t at = 0, next = 0; at < text.size(); at = next) {
    next = at + 1;
    if (text[at] == '#') {
      next = std::min(text.find('\n', at), text.size());
    } else if (text[at] == '"' || text[at] == '\'') {
      next = end_of_toml_string(text, at);
      tracker.take_text(next - at);
    } else {
      tracker.take(text[at]);
    }
    const auto [depth, bytes] = tracker.path();
    if (depth <= limits.depth && bytes <= limits.path_bytes)
      continue;
    return toml_excess{
        static_cast<std::size_t>(std::ranges::count(text.substr(0, at), '\n'))
            + 1,
        depth > limits.depth
            ? fmt::format(
                "keys, tables and arrays are nested more than {} deep",
                limits.depth)
            : fmt::format("a key is longer than {} bytes, including the names "
                          "of its tables",
                          limits.path_bytes)};
  }
  return std::nullopt;
}

} // namespace postrider::config
