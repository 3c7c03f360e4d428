#include "config/resources/resource.hpp"

#include "core/http/header.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::config {

std::string_view to_string(resource_kind kind) {
  return resource_kind_names.at(static_cast<std::size_t>(kind));
}

std::optional<resource_kind> parse_resource_kind(std::string_view name) {
  const auto* found = std::ranges::find(resource_kind_names, name);
  if (found == resource_kind_names.end())
    return std::nullopt;
  return static_cast<resource_kind>(found - resource_kind_names.begin());
}

bool resource::is_outbox() const {
  return kind == resource_kind::source && !fields.contains("provider")
         && !same_header_name(text("kind"), "webhook");
}

std::string resource::body() const {
  api::json_writer out;
  out.begin_object();
  for (const auto& [name, json] : fields)
    out.key(name).raw(json);
  return out.end_object().take();
}

std::string resource::text(const std::string& name) const {
  const auto found = fields.find(name);
  if (found == fields.end() || !found->second.starts_with('"'))
    return {};
  const auto content = api::unescape({api::json_kind::string, found->second});
  return content ? std::string{trim_whitespace(*content)} : std::string{};
}

fault resource::error(std::string_view pointer, std::string_view what) const {
  std::string known{pointer};
  while (!known.empty() && !locations.contains(known))
    known.resize(known.rfind('/'));
  auto key = fmt::format("{}{}", to_string(kind), pointer);
  std::ranges::replace(key, '/', '.');
  auto text = fmt::format("{}: {}", key, what);
  // Without its suffix, the suggested key would take the reference as a value.
  for (const auto* suffix : {"_env", "_file"})
    if (what.starts_with("is an unknown field") && what.ends_with("?)")
        && locations.contains(std::string{pointer} + suffix))
      text.insert(text.size() - 2, suffix);
  return {locations.at(known), std::move(text), {}, key};
}

fault resource::warning(std::string_view pointer, std::string_view what) const {
  auto found = error(pointer, what);
  found.warning = true;
  return found;
}

} // namespace postrider::config
