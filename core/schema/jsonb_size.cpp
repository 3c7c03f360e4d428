#include "core/schema/jsonb_size.hpp"

#include "core/schema/decimal.hpp"

namespace postrider {

std::size_t jsonb_sizes::of(const json_node& value) {
  // After the length word, a scalar is stored as an array of one.
  return (value.what < json_node::type::array ? 12 : 4) + content(value);
}

std::size_t jsonb_sizes::content(const json_node& value) {
  if (value.what == json_node::type::string)
    return value.text.size();
  if (value.what == json_node::type::number)
    return decimal{value.text}.stored_bytes();
  if (value.what < json_node::type::array)
    return 0;
  if (value.raw.size() < 128)
    return container(value);
  auto& size = known_[&value];
  if (size == 0)
    size = container(value);
  return size;
}

/// A header, an entry for each key and value, the keys, then the values.
/// Numbers and containers are aligned.
std::size_t jsonb_sizes::container(const json_node& value) {
  std::size_t size = 4;
  for (const auto& item : value.items)
    size += value.what == json_node::type::object ? 8 + item.name.size() : 4;
  for (const auto& item : value.items) {
    if (item.what == json_node::type::number
        || item.what >= json_node::type::array)
      size = (size + 3) / 4 * 4;
    size += content(item);
  }
  return size;
}

} // namespace postrider
