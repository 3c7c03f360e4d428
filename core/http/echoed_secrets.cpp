#include "core/http/echoed_secrets.hpp"

#include "core/crypto/redaction.hpp"
#include "core/http/header_names.hpp"

#include <algorithm>
#include <iterator>

namespace postrider {

namespace {

// Some portal links may see no custom header. A shorter value, such as
// `production`, is more likely an ordinary word of the response.
constexpr std::size_t shortest_custom_value = 16;

} // namespace

void mask_echoed_secrets(attempt_result& result, const endpoint& to,
                         std::span<const event_ptr> events) {
  const auto location =
      std::ranges::find_if(result.headers, [](const header& field) {
        return same_header_name(field.name, "location");
      });
  const bool has_location = location != result.headers.end();
  if (result.body_excerpt.empty() && result.detail.empty() && !has_location)
    return;
  std::vector<std::string> keys;
  keys.reserve(to.keys.size());
  for (const auto& key : to.keys)
    keys.push_back(key.text());
  std::vector<std::string_view> secrets{to.hidden.begin(), to.hidden.end()};
  for (const std::string_view key : keys) {
    secrets.push_back(key);
    if (constexpr std::string_view prefix = "whsec_"; key.starts_with(prefix))
      secrets.push_back(key.substr(prefix.size()));
  }
  for (const auto& field : to.headers)
    if (field.value.size() >= shortest_custom_value)
      secrets.push_back(field.value);
  for (const auto& event : events)
    if (event)
      for (const auto& field : event->headers)
        if (is_secret_header(field.name))
          std::ranges::copy(secret_parts(field.value),
                            std::back_inserter(secrets));
  if (has_location)
    redact(location->value, secrets);
  redact(result.body_excerpt, secrets);
  redact(result.detail, std::move(secrets));
}

} // namespace postrider
