#include "api/events/intake.hpp"

#include <cmath>

namespace postrider::api {

namespace {

std::string text_of(double rate) {
  return std::to_string(std::max<std::int64_t>(std::llround(rate), 1));
}

/// In the form of draft-ietf-httpapi-ratelimit-headers.
std::vector<header> fields_of(const intake_limits::answer& of) {
  // Less than one a second is one in a longer window.
  const auto window = of.rate >= 1 ? 1 : std::llround(std::ceil(1 / of.rate));
  return {{"RateLimit-Policy",
           "\"ingest\";q=" + text_of(of.rate) + ";w=" + std::to_string(window)},
          {"RateLimit", "\"ingest\";r=" + std::to_string(of.left)
                            + ";t=" + std::to_string(of.full_in.count())}};
}

} // namespace

std::optional<problem> refuse_flood(call& request, const std::string& tenant) {
  const auto got = request.on->engine.ingest->admit(tenant);
  if (got.rate > 0)
    request.also = fields_of(got);
  if (got.granted)
    return std::nullopt;
  const auto wait =
      std::to_string(std::max<std::int64_t>(got.next_in.count(), 1));
  return problem{429,
                 "rate_limited",
                 "the tenant has exceeded its rate limit (ingest_rate); other "
                 "tenants are not affected",
                 {},
                 {{"Retry-After", wait}}};
}

} // namespace postrider::api
