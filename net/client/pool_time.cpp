// The pool's clock: one coarse timer for all deadlines, as a timer of the
// kernel for each request would cost more than the request.
#include "net/client/pool.hpp"

#include "net/client/settings.hpp"

#include <algorithm>

namespace postrider::net::client {

namespace {

constexpr std::chrono::milliseconds look_every{50};
// Long enough to spare a connection that is between two requests under load.
constexpr std::chrono::milliseconds crowded_idle_timeout{250};

} // namespace

void pool::keep_time() {
  if (ticking_)
    return;
  ticking_ = true;
  timer_.expires_after(look_every);
  timer_.async_wait([this](boost::system::error_code fault) {
    discount_stall(steady::now());
    ticking_ = false;
    if (!fault && !stopped_)
      tick();
  });
}

void pool::discount_stall(steady::time_point now) {
  const auto stall = now - std::max(timer_.expiry(), discounted_until_);
  if (!ticking_ || stall < look_every)
    return;
  discounted_until_ = now;
  for (auto& each : dials_) {
    each.work->deadline += stall;
    each.connecting->extend_deadline(stall);
    for (auto& [work, until] : each.followers) {
      work->deadline += stall;
      until += stall;
    }
  }
  for (const auto& each : waiting_)
    each->deadline += stall;
  for (const auto& [host, requests] : rechecks_)
    for (auto& [work, until] : *requests) {
      work->deadline += stall;
      until += stall;
    }
  for (const auto& [where, each] : http2_origins_)
    for (const auto& session : each.sessions)
      session->extend_queued_deadlines(stall);
}

void pool::tick() {
  const auto now = steady::now();
  // Of a loop that was held up, answers wait that came in time: judged before
  // they are read, they would be sent for again.
  ready_.poll();
  tick_connections(now);
  for (auto each = dials_.begin(); each != dials_.end();) {
    release_followers(*each, now);
    // It may end and leave the list in this call.
    const auto connecting = (each++)->connecting;
    connecting->tick(now);
  }
  streams_.tick(now);
  release_rechecks(now);
  names_.tick();
  tick_waiting(now);
  // One that has just become idle is about to be used again under load:
  // opening another costs more than ten requests.
  for (const auto& each :
       idles_.surplus(options().max_idle_per_origin, now - surplus_after))
    retire(each);
  idles_.sweep();
  sweep_origins(now);
  count();
  if (open() > 0 || !waiting_.empty() || rechecking_ > 0 || !streams_.empty())
    keep_time();
}

void pool::tick_connections(steady::time_point now) {
  // Backwards: one that leaves is replaced by one that was looked at.
  for (auto i = connections_.size(); i-- > 0;) {
    if (i >= connections_.size())
      continue;
    const auto each = connections_[i];
    if (!each->idle())
      each->tick(now);
    else if (now - each->idle_since() >= options().idle_timeout
             || now - each->born() >= options().max_connection_age
             || crowds_memory(*each, now))
      retire(each);
  }
}

/// A TLS connection takes tens of kilobytes, so idle ones are limited for the
/// whole node. The newest go first: if more origins take turns than fit, some
/// then keep theirs, while closing the oldest would make all of them reconnect.
bool pool::crowds_memory(const pooled_connection& idle,
                         steady::time_point now) const {
  return idle.where().tls && now - idle.idle_since() >= crowded_idle_timeout
         && settings_->tls.open_connections() * 4
                > options().max_connections * 3;
}

void pool::tick_waiting(steady::time_point now) {
  std::vector<exchange_ptr> late;
  const auto expired = [now](const exchange_ptr& each) {
    return now >= each->deadline;
  };
  for (auto& each : waiting_)
    if (expired(each))
      late.push_back(std::move(each));
  std::erase(waiting_, nullptr);
  for (auto& each : late)
    settle(std::move(each), attempt_error::local_resources,
           "timed out waiting for a free connection");
}

void pool::shut_down() {
  stopped_ = true;
  timer_.cancel();
  for (auto& each : std::exchange(waiting_, {}))
    settle(std::move(each), attempt_error::cancelled);
  release_rechecks(steady::time_point::max());
  while (!dials_.empty()) {
    auto each = take_dial(dials_.begin());
    each.connecting->cancel();
    settle(std::move(each.work), attempt_error::cancelled);
    release_followers(each, steady::time_point::max());
  }
  while (!connections_.empty()) {
    const auto each = connections_.back();
    if (each->idle())
      retire(each);
    else
      each->cancel();
  }
  streams_.shut_down();
  names_.cancel_all();
  ready_.stop();
  count();
}

} // namespace postrider::net::client
