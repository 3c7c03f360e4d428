#include "core/json/json_index.hpp"

#include "core/json/json_tokens.hpp"
#include "core/text_encoding.hpp"

#include <simdjson.h>

#include <algorithm>
#include <charconv>
#include <limits>

namespace postrider::api {

class json_indexer {
public:
  json_indexer(std::string_view text, std::vector<indexed_value>& nodes,
               std::forward_list<std::string>& names)
      : tokens_{text}, nodes_{nodes}, names_{names} {}

  bool run() {
    for (;;) {
      auto& node = nodes_.emplace_back();
      if (closer_ == '}' && !read_name(node))
        return false;
      const char first = tokens_.peek();
      node.text_ = tokens_.position();
      if (first == '{' || first == '[') {
        tokens_.take(first);
        node.parent_ = open_;
        enter(count() - 1);
        if (tokens_.peek() != closer_)
          continue;
      } else if (tokens_.take_scalar()) {
        node.size_ = size_since(node.text_);
      } else {
        return false;
      }
      while (open_ != none && !tokens_.take(','))
        if (!close())
          return false;
      if (open_ == none)
        return tokens_.at_end();
    }
  }

private:
  static constexpr auto none = std::numeric_limits<std::uint32_t>::max();

  std::uint32_t count() const {
    return static_cast<std::uint32_t>(nodes_.size());
  }

  std::uint32_t size_since(const char* start) const {
    return static_cast<std::uint32_t>(tokens_.position() - start);
  }

  void enter(std::uint32_t container) {
    open_ = container;
    closer_ = open_ != none && *nodes_[open_].text_ == '{' ? '}' : ']';
  }

  bool close() {
    if (!tokens_.take(closer_))
      return false;
    auto& node = nodes_[open_];
    node.size_ = size_since(node.text_);
    node.span_ = count() - open_;
    enter(node.parent_);
    return true;
  }

  bool read_name(indexed_value& node) {
    if (!tokens_.take('"'))
      return false;
    const auto* start = tokens_.position();
    bool has_escape = false;
    if (!tokens_.finish_string(has_escape))
      return false;
    std::string_view name{start, size_since(start) - 1};
    if (has_escape)
      name = keep_unescaped({start - 1, name.size() + 2}, names_);
    node.name_ = name.data();
    node.name_size_ = static_cast<std::uint32_t>(name.size());
    return tokens_.take(':');
  }

  [[gnu::noinline]] static std::string_view
  keep_unescaped(std::string_view quoted,
                 std::forward_list<std::string>& names) {
    return names.emplace_front(
        unescape({json_kind::string, quoted}).value_or("\xef\xbf\xbd"));
  }

  json_tokens tokens_;
  std::vector<indexed_value>& nodes_;
  std::forward_list<std::string>& names_;
  std::uint32_t open_ = none; ///< the innermost open object or array
  char closer_ = ']';
};

// Flattened so that the position stays in a register.
[[gnu::flatten]] json_index::json_index(const std::string& text) {
  nodes_.reserve(std::min<std::size_t>(text.size() / 10 + 1, 256));
  if (text.size() >= std::numeric_limits<std::uint32_t>::max()
      || !json_indexer{without_bom(text), nodes_, unescaped_names_}.run()
      || !simdjson::validate_utf8(text))
    nodes_.clear();
}

const indexed_value* indexed_value::child(std::string_view step) const {
  if (*text_ == '{') {
    const indexed_value* found = nullptr;
    for (const auto* field = first(); field != next(); field = field->next())
      if (field->name() == step)
        found = field;
    return found;
  }
  std::size_t index = 0;
  const auto* end = step.data() + step.size();
  const auto [stop, error] = std::from_chars(step.data(), end, index);
  if (error == std::errc{} && stop == end)
    for (const auto* item = first(); item != next(); item = item->next())
      if (index-- == 0)
        return item;
  return nullptr;
}

} // namespace postrider::api
