#include "bench/load/receiver/receiver_model.hpp"

#include <algorithm>
#include <cmath>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr auto blip_length = 300ms;
constexpr std::size_t bad_payload_count = 6;
/// Longer than the largest request timeout.
constexpr auto hang_length = 65s;
/// A limited receiver has capacity for twice its load. Its incident cuts that
/// to a quarter, which leaves a backlog to be drained against the limit.
constexpr double capacity_per_load = 2;
constexpr int slowdown_factor = 4;
constexpr auto slowdown_length = 5s;

} // namespace

std::optional<receiver_kind> parse_receiver_kind(std::string_view name) {
  for (std::size_t i = 0; i < receiver_kind_names.size(); ++i)
    if (receiver_kind_names[i] == name)
      return static_cast<receiver_kind>(i);
  return std::nullopt;
}

bool has_outage(receiver_kind kind) {
  return kind == receiver_kind::outage_503 || kind == receiver_kind::outage_500
         || kind == receiver_kind::outage_hang
         || kind == receiver_kind::maintenance
         || kind == receiver_kind::wrong_dns;
}

bool rejects_payloads(receiver_kind kind) {
  return kind == receiver_kind::bad_payloads
         || kind == receiver_kind::size_rule;
}

model_response receiver_model::respond(std::uint64_t event, run_time published,
                                       run_time now, bool large_body) {
  switch (profile_.kind) {
  case receiver_kind::healthy:
    break;
  case receiver_kind::blip:
    return fail_if(in_incident(now, blip_length), 502);
  case receiver_kind::blip_errors:
    if (in_incident(now, blip_length))
      return {502, profile_.latency};
    return fail_if(incident_end_ && chance(3), 503);
  case receiver_kind::errors:
    return fail_if(chance(25), 503);
  case receiver_kind::bad_payloads:
    return fail_if(rejects_payload(event, published, now), 500);
  case receiver_kind::auth_blip:
    return fail_if(in_incident(now, blip_length), 401);
  case receiver_kind::rate_limit:
  case receiver_kind::retry_after:
    return limit_rate(now);
  case receiver_kind::overload:
    return limit_concurrency(now);
  case receiver_kind::outage_503:
    return fail_if(in_incident(now, profile_.outage), 503);
  case receiver_kind::outage_500:
    return fail_if(in_incident(now, profile_.outage), 500);
  case receiver_kind::outage_hang:
    if (in_incident(now, profile_.outage))
      return {0, hang_length};
    break;
  case receiver_kind::dead:
    return {502, profile_.latency};
  case receiver_kind::maintenance:
    return fail_if(in_incident(now, profile_.outage), 405);
  case receiver_kind::size_rule:
    if (large_body)
      incident_end_ = std::max(published, incident_end_.value_or(published));
    return fail_if(large_body, 403);
  case receiver_kind::wrong_dns:
    // Drops the pooled connections, since only a new one needs a lookup.
    if (in_incident(now, profile_.outage))
      return {0};
    break;
  }
  return {.delay = profile_.latency};
}

bool receiver_model::has_wrong_address(run_time now) {
  return profile_.kind == receiver_kind::wrong_dns
         && in_incident(now, profile_.outage);
}

bool receiver_model::in_incident(run_time now, run_time length) {
  if (!incident_end_ && now >= profile_.incident_from)
    incident_end_ = now + length;
  return incident_end_ && now < *incident_end_;
}

model_response receiver_model::fail_if(bool failing, int status) const {
  return {failing ? status : 204, profile_.latency};
}

bool receiver_model::rejects_payload(std::uint64_t event, run_time published,
                                     run_time now) {
  if (now >= profile_.incident_from && bad_payloads_.size() < bad_payload_count
      && bad_payloads_.insert(event).second)
    incident_end_ = published;
  return is_bad_payload(event);
}

model_response receiver_model::limit_rate(run_time now) {
  const auto window = std::chrono::floor<std::chrono::seconds>(now);
  if (window != window_) {
    window_ = window;
    requests_in_window_ = 0;
  }
  auto limit = capacity_per_load * profile_.load;
  if (in_incident(now, slowdown_length))
    limit /= slowdown_factor;
  if (++requests_in_window_ <= std::ceil(limit))
    return {.delay = profile_.latency};
  return {429, profile_.latency, profile_.kind == receiver_kind::retry_after};
}

model_response receiver_model::limit_concurrency(run_time now) {
  const auto seconds = std::chrono::duration<double>(profile_.latency).count();
  const auto workers =
      std::max(1.0, capacity_per_load * profile_.load * seconds);
  const auto delay =
      profile_.latency
      * (in_incident(now, slowdown_length) ? slowdown_factor : 1);
  busy_until_.erase(busy_until_.begin(), busy_until_.upper_bound(now));
  if (static_cast<double>(busy_until_.size()) >= workers)
    return {503, profile_.latency};
  busy_until_.insert(now + delay);
  return {.delay = delay};
}

} // namespace postrider::app
