#include "api/common/trail.hpp"

#include "core/names.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::size_t most_pages = 32;
constexpr std::size_t longest_key = max_id_size;
// A key follows one byte with its size. This stands for the size 256; it is
// unambiguous because long keys are names, which never start with a NUL.
constexpr std::string_view longest_key_mark{"\xff\0", 2};
static_assert(longest_key == 256);
// Older pages are dropped beyond this, so that the cursor fits in a URL.
constexpr std::size_t longest_trail = 4'200;

} // namespace

std::optional<trail> trail::parse(std::string_view text) {
  trail out;
  out.keys_.clear();
  while (!text.empty()) {
    const bool longest = text.starts_with(longest_key_mark);
    const std::size_t size =
        longest ? longest_key : static_cast<unsigned char>(text.front());
    text.remove_prefix(longest ? longest_key_mark.size() : 1);
    if (size > text.size() || out.keys_.size() == most_pages)
      return std::nullopt;
    out.keys_.emplace_back(text.substr(0, size));
    text.remove_prefix(size);
  }
  return out.keys_.empty() ? std::nullopt : std::optional{out};
}

std::string trail::text() const {
  std::string out;
  for (const auto& key : keys_) {
    if (out.size() + std::min(key.size(), longest_key) > longest_trail)
      break;
    if (key.size() < longest_key)
      out += static_cast<char>(key.size());
    else
      out += longest_key_mark;
    out += key.substr(0, longest_key);
  }
  return out;
}

trail trail::next(std::string key) const {
  trail out;
  out.keys_ = {std::move(key)};
  const auto many = std::min(keys_.size(), most_pages - 1);
  out.keys_.insert(out.keys_.end(), keys_.begin(),
                   keys_.begin() + static_cast<std::ptrdiff_t>(many));
  return out;
}

trail trail::previous() const {
  trail out;
  if (keys_.size() > 1)
    out.keys_.assign(keys_.begin() + 1, keys_.end());
  return out;
}

} // namespace postrider::api
