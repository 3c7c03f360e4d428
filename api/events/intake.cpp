#include "api/events/intake.hpp"

#include "store/catalog/tenants.hpp"

#include <cmath>

namespace postrider::api {

namespace {

void read_rates(const call& request) {
  const auto rates = request.on->rates;
  request.on->engine.query(
      {.tenant = "", .first = true},
      [rates](store::catalog& db) {
        try {
          auto own = store::read_intake_limits(db);
          rates->limits.override(std::move(own.ingest_rates));
          rates->days.override(std::move(own.daily_bytes));
        } catch (const store::error&) {
          // Those that are known hold until the next time.
        }
        rates->done_reading();
      },
      [rates](const store::error&) { rates->done_reading(); });
}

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

bool intake::begin_reading(intake_limits::time_point now) {
  const auto last = read_at_.load();
  if ((last != intake_limits::time_point::min() && now - last < good_age)
      || reading_.exchange(true))
    return false;
  read_at_ = now;
  return true;
}

std::optional<problem> refuse_flood(call& request, const std::string& tenant) {
  const auto now = intake_limits::time_point::clock::now();
  auto& rates = *request.on->rates;
  if (rates.begin_reading(now))
    read_rates(request);
  const auto got = rates.limits.take(tenant, now);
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
