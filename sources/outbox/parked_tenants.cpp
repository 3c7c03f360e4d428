#include "sources/outbox/parked_tenants.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace postrider::sources {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t max_parked_batch = 1000;
constexpr std::chrono::milliseconds rate_limit_pause = 100ms;
/// Also after a failure, or at a locked row.
constexpr std::chrono::milliseconds quota_pause = 1s;

std::chrono::milliseconds pause_after(const batch_outcome& outcome) {
  if (outcome.state == source_state::running)
    return 0ms;
  return outcome.limit && !outcome.limit->is_quota ? rate_limit_pause
                                                   : quota_pause;
}

} // namespace

parked_tenants::parked_tenants(store::parking* rows,
                               const source_settings& source, time_point now)
    : rows_{rows},
      max_bytes_{rows != nullptr && !source.strict
                         && has_several_tenants(source)
                     ? source.max_parked
                     : 0} {
  if (rows_ == nullptr)
    return;
  for (const auto& tenant : rows_->tenants()) {
    if (tenant.empty()) // a queue's reader offers those again by itself
      continue;
    tenants_.emplace(tenant, waiting_tenant{now});
    schedule(tenant, 0ms, now);
  }
}

bool parked_tenants::is_full() const {
  return !tenants_.empty() && parked_bytes() >= max_bytes_;
}

bool parked_tenants::add(const batch_outcome& stopped, time_point now) {
  if (!stopped.limit || max_bytes_ == 0 || !rows_->is_available())
    return false;
  const auto& tenant = stopped.limit->tenant;
  // A turn before the next batch would find nothing parked, and end the wait.
  if (tenants_.emplace(tenant, waiting_tenant{now, stopped.error}).second)
    schedule(tenant, std::max(pause_after(stopped), rate_limit_pause), now);
  return true;
}

std::optional<parked_tenants::turn> parked_tenants::take_turn(time_point now) {
  if (next_turn() > now)
    return std::nullopt;
  auto tenant = std::move(turns_.extract(turns_.begin()).mapped());
  auto& state = tenants_.at(tenant);
  ready_ -= std::exchange(state.is_ready, false) ? 1U : 0U;
  return turn{std::move(tenant), state.batch};
}

void parked_tenants::finish(const turn& of, std::size_t offered,
                            const batch_outcome& outcome, time_point now) {
  const auto left = rows_->size_of(of.tenant).rows;
  if (left == 0) {
    tenants_.erase(of.tenant);
    return;
  }
  auto& state = tenants_.at(of.tenant);
  const auto done = outcome.rows.size();
  // Reading much more than can be published would only load the database.
  state.batch = std::clamp<std::size_t>(
      done < offered ? 2 * done : 8 * state.batch, 1, max_parked_batch);
  if (!outcome.error.empty())
    state.reason = outcome.error;
  schedule(of.tenant, pause_after(outcome), now);
}

parked_tenants::time_point parked_tenants::next_turn() const {
  return turns_.empty() ? time_point::max() : turns_.begin()->first;
}

parked_status parked_tenants::status(time_point now) const {
  parked_status out;
  if (rows_ != nullptr)
    out.rows = static_cast<std::int64_t>(rows_->total().rows);
  if (tenants_.empty())
    return out;
  if (max_bytes_ > 0)
    out.percent = static_cast<std::int64_t>(
        std::min<std::size_t>(100, 100 * parked_bytes() / max_bytes_));
  const auto* largest = &*tenants_.begin();
  store::parked_size most;
  for (const auto& one : tenants_) {
    out.age = std::max(out.age, std::chrono::floor<std::chrono::milliseconds>(
                                    now - one.second.since));
    if (const auto size = rows_->size_of(one.first); size.bytes > most.bytes) {
      most = size;
      largest = &one;
    }
  }
  const auto& [tenant, state] = *largest;
  out.reason =
      fmt::format("{}; {} of its rows are parked{}, and {}",
                  state.reason.empty() ? "tenant " + tenant + " is catching up"
                                       : state.reason,
                  most.rows,
                  tenants_.size() > 1 ? fmt::format(
                      ", as are rows of {} more tenant(s)", tenants_.size() - 1)
                                      : "",
                  max_bytes_ == 0 ? "all tenants wait, since the source's "
                                    "settings no longer allow parking"
                  : is_full() ? "all tenants wait because max_parked is reached"
                              : "other tenants' rows are published");
  return out;
}

std::size_t parked_tenants::parked_bytes() const {
  return rows_->total().bytes - rows_->size_of("").bytes;
}

void parked_tenants::schedule(const std::string& tenant,
                              std::chrono::milliseconds pause, time_point now) {
  turns_.emplace(now + pause, tenant);
  if (pause == 0ms) {
    tenants_.at(tenant).is_ready = true;
    ++ready_;
  }
}

} // namespace postrider::sources
