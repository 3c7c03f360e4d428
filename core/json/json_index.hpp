#pragma once

#include "core/json/json_text.hpp"

#include <cstdint>
#include <forward_list>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// A value in a `json_index`. Its descendants follow it in memory, so a copy
/// cannot reach them.
class indexed_value {
public:
  std::string_view name() const { return {name_, name_size_}; } ///< unescaped
  std::string_view text() const { return {text_, size_}; }      ///< as written
  json_kind kind() const { return json_kind_of(*text_); }

  /// The fields or elements start at `first` and end at this node's `next`.
  const indexed_value* first() const { return this + 1; }
  const indexed_value* next() const { return this + span_; }

  /// The last field of that name, the element at that index, or null.
  const indexed_value* child(std::string_view step) const;

private:
  friend class json_indexer;

  const char* name_ = nullptr;
  const char* text_ = nullptr;
  std::uint32_t name_size_ = 0;
  std::uint32_t size_ = 0;
  std::uint32_t span_ = 1; ///< itself and its descendants
  std::uint32_t parent_ = 0;
};

/// Validates JSON and locates every value in one pass, for the delivery path:
/// simdjson's DOM has no positions, and On-Demand does not validate what it
/// skips. Accepts what `read_json` does, at any depth, after an optional byte
/// order mark. Takes 32 bytes per value.
class json_index {
public:
  /// `text` must outlive the index. Text of 4 GiB or more is refused.
  explicit json_index(const std::string& text);
  json_index(const json_index&) = delete;
  json_index& operator=(const json_index&) = delete;

  /// Null if the text is not JSON.
  const indexed_value* root() const {
    return nodes_.empty() ? nullptr : nodes_.data();
  }

private:
  std::vector<indexed_value> nodes_;
  std::forward_list<std::string> unescaped_names_;
};

} // namespace postrider::api
