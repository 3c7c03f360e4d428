#include "core/payload_lifetime.hpp"

#include "core/retry/retry.hpp"
#include "core/text/text_decoder.hpp"
#include "core/text_encoding.hpp"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>

namespace postrider {

std::optional<payload_lifetime> parse_payload_lifetime(std::string_view text) {
  const auto word = fold_case(trim_pasted(text));
  if (word == "delivered" || word == "until delivered")
    return until_delivered;
  const auto span = parse_duration(text, longest_payload_lifetime);
  if (!span)
    return std::nullopt;
  return std::chrono::ceil<payload_lifetime>(*span);
}

std::string payload_lifetime_text(payload_lifetime lifetime) {
  if (lifetime == until_delivered)
    return "delivered";
  for (const auto& [unit, seconds] :
       {std::pair{'d', 86'400}, std::pair{'h', 3'600}, std::pair{'m', 60}})
    if (lifetime.count() % seconds == 0)
      return std::to_string(lifetime.count() / seconds) + unit;
  return std::to_string(lifetime.count()) + 's';
}

std::optional<payload_lifetime>
effective_lifetime(std::optional<payload_lifetime> installation,
                   std::optional<payload_lifetime> tenant,
                   std::optional<payload_lifetime> event) {
  const auto limit = tenant ? tenant : installation;
  if (limit && event)
    return std::min(*limit, *event);
  return limit ? limit : event;
}

payload_time next_payload_check(payload_time now, payload_time due,
                                std::chrono::milliseconds shortest) {
  using std::chrono::milliseconds;
  const auto wait = due > now ? due - now
                              : std::clamp<milliseconds>(now - due, shortest,
                                                         std::chrono::days{1});
  const auto step =
      static_cast<std::int64_t>(std::bit_floor(static_cast<std::uint64_t>(
          std::clamp<std::int64_t>(wait.count() / 16, 1, 1 << 22))));
  const auto at = (now + wait).time_since_epoch().count();
  return payload_time{milliseconds{(at + step - 1) / step * step}};
}

} // namespace postrider
