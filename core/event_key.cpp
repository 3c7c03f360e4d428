#include "core/event_key.hpp"

#include "core/cloud_event.hpp"
#include "core/model.hpp"

namespace postrider {

namespace {

// The prefix of an outbox source without a name, which cannot exist. Nodes
// since 0.2.0 remove it before delivery, as they do for any source.
constexpr std::string_view key_escape = "outbox::";
static_assert(key_escape.starts_with(outbox_key_prefix));

bool starts_like_derived_key(std::string_view id) {
  return id.starts_with(outbox_key_prefix) || id.starts_with(cloud_key_prefix)
         || id.starts_with(svix_key_prefix);
}

} // namespace

std::string key_of_id(std::string_view id) {
  return std::string{starts_like_derived_key(id) ? key_escape : ""}.append(id);
}

std::string_view unescaped_key(std::string_view key) {
  if (key.starts_with(key_escape)
      && starts_like_derived_key(key.substr(key_escape.size())))
    key.remove_prefix(key_escape.size());
  return key;
}

} // namespace postrider
