#include "api/endpoints/health_body.hpp"

#include "api/common/object_body.hpp"
#include "api/openapi/bodies.hpp"
#include "config/nearest.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr std::ptrdiff_t most_characters = 500;
constexpr std::size_t longest_character = 4;

// In the order of `store::health_filter`.
const std::vector<std::string> filters{"healthy", "degraded", "suspended",
                                       "disabled", "paused"};

/// C0, DEL and C1, which is what a terminal may obey.
bool has_control(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte < 0x20 || byte == 0x7f)
      return true;
    if (byte == 0xc2 && i + 1 < text.size()
        && static_cast<unsigned char>(text[i + 1]) < 0xa0)
      return true;
  }
  return false;
}

std::ptrdiff_t characters(std::string_view text) {
  return std::count_if(text.begin(), text.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xc0) != 0x80;
  });
}

} // namespace

std::variant<std::string, problem> read_reason(const call& request) {
  if (request.request.body.empty())
    return std::string{};
  return read_object(
      request, reason_body.names(), [](object_reader& body, faults&) {
        auto reason =
            body.free_text("reason", most_characters * longest_character)
                .value_or("");
        if (characters(reason) > most_characters)
          body.fail("reason", "too_long", "must be at most 500 characters");
        else if (has_control(reason))
          body.fail("reason", "bad_text",
                    "must not contain control characters");
        return reason;
      });
}

std::optional<problem>
read_health_filter(const query_values& query,
                   std::optional<store::health_filter>& into) {
  const auto text = query.find("health");
  if (!text)
    return std::nullopt;
  const auto found = std::find(filters.begin(), filters.end(), *text);
  if (found == filters.end())
    return bad_query("health must be healthy, degraded, suspended, disabled or "
                     "paused"
                     + config::did_you_mean(text->substr(0, 64), filters));
  into = static_cast<store::health_filter>(found - filters.begin());
  return std::nullopt;
}

} // namespace postrider::api
