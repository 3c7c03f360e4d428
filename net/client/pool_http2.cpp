// How the pool spreads requests over HTTP/2 connections.
//
// While an origin's protocol is unknown, every request dials for itself, as
// HTTP/1.1 needs, and the first connection to negotiate HTTP/2 takes over the
// requests of the other dials. From then on, requests follow a dial that is
// under way instead of starting their own.
//
// A body that would wait for flow control is diverted to HTTP/1.1, which has
// none. It is only sent there if the server selects HTTP/1.1 in the handshake.
//
// So that header names do not change case with a request's size, they are lower
// case in HTTP/1.1 too if the origin has negotiated HTTP/2. To find that out, a
// request is only diverted after a handshake that offered HTTP/2.
#include "net/client/http2/limits.hpp"
#include "net/client/pool.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

namespace {

// An origin's protocol is remembered for this long after its last use.
constexpr std::chrono::minutes remember_protocol{1};

std::size_t body_size(const http_request& request) {
  return request.body ? request.body->size() : 0;
}

bool has_large_body(const http_request& request) {
  return body_size(request) > http2::max_request_body;
}

bool has_large_head(const http_request& request) {
  return request.target.target.size() + request.headers.text().size()
         > http2::max_request_head;
}

} // namespace

bool pool::multiplex(exchange_ptr& work) {
  const auto found = http2_origins_.find(work->request);
  if (found == http2_origins_.end() || !found->second.has_negotiated)
    return false;
  auto& to = found->second;
  const auto now = steady::now();
  to.remember_until = now + remember_protocol;
  work->lower_case = true;
  if (now < to.http1_until || has_large_head(work->request)) {
    work->request.http2 = false;
    return false;
  }
  const bool may_divert = now >= to.no_diversion_until;
  if (may_divert && has_large_body(work->request))
    return divert(work);
  const auto size = body_size(work->request);
  bool lacks_window = false;
  for (const auto& each : to.sessions) {
    if (!is_current(*each) || now - each->born() >= options().max_connection_age
        || (work->needs_fresh && each->reused()))
      continue;
    if (may_divert && each->would_delay(size)) {
      lacks_window = true;
    } else if (each->room() > 0) {
      each->start(std::move(work));
      return true;
    }
  }
  if (lacks_window)
    return divert(work);
  for (const auto each : to.dials)
    if (each->followers.size() + 1 < to.streams && !each->host_moved
        && each->connecting->settings() == settings_) {
      // The dial may hang for longer than this request would wait for its own.
      const auto patience = std::min<steady::duration>(
          work->request.connect_timeout, work->deadline - now);
      each->followers.push_back({std::move(work), now + patience / 2});
      return true;
    }
  return false;
}

/// True if a connection took it that had chosen HTTP/1.1 over HTTP/2.
bool pool::divert(exchange_ptr& work) {
  if (!work->needs_fresh && reuse(work))
    return true;
  work->request.http2 = false;
  work->diverted = true;
  return false;
}

void pool::undo_diversion(exchange_ptr work) {
  work->request.http2 = true;
  work->diverted = false;
  http2_origins_[origin_of(work->request)].no_diversion_until =
      steady::now() + http2::fallback_period;
  waiting_.push_front(std::move(work));
  serve_waiting();
  count();
}

void pool::start_session(dialling& done, transport link, const route& path) {
  auto& to = *done.to;
  to.has_negotiated = true;
  if (to.streams == 0)
    to.streams = http2::session::usual_streams;
  const auto made = std::make_shared<http2::session>(
      *this, done.connecting->settings(), scratch_,
      origin_of(done.work->request), std::move(link), to.streams);
  if (!made->usable() || !enlist(made, done, path))
    return fail_dial(done, attempt_error::local_resources,
                     "cannot set up the HTTP/2 connection");
  to.sessions.push_back(made);
  made->advance_soon(); // it may get no request
  const bool may_divert = steady::now() >= to.no_diversion_until;
  std::vector<exchange_ptr> too_large;
  const auto take = [&](exchange_ptr work) {
    work->lower_case = true;
    if (has_large_head(work->request)
        || (may_divert && has_large_body(work->request)))
      too_large.push_back(std::move(work));
    else
      made->start(std::move(work));
  };
  const auto take_requests = [&take](dialling& from) {
    take(std::move(from.work));
    for (auto& each : from.followers)
      take(std::move(each.work));
  };
  take_requests(done);
  for (const auto other : std::vector{to.dials})
    if (other->followers.size() < made->room() && !made->host_moved
        && other->connecting->settings() == made->settings()) {
      other->connecting->cancel();
      auto cancelled = take_dial(other);
      take_requests(cancelled);
    }
  resubmit(std::move(too_large));
  serve_waiting();
  count();
}

void pool::release_followers(dialling& of, steady::time_point due_by) {
  std::vector<exchange_ptr> released;
  for (auto& each : of.followers)
    if (each.until <= due_by)
      released.push_back(std::move(each.work));
  if (released.empty())
    return;
  std::erase_if(of.followers, [](const auto& each) { return !each.work; });
  of.to->streams = 0;
  resubmit(std::move(released));
}

void pool::resubmit(std::vector<exchange_ptr> requests) {
  // They are older than those that wait for a connection.
  std::ptrdiff_t unserved = 0;
  for (auto& each : requests)
    if (stopped_)
      settle(std::move(each), attempt_error::cancelled);
    else if (!serve(each))
      waiting_.insert(waiting_.begin() + unserved++, std::move(each));
}

void pool::session_changed(http2::session& which, bool closed,
                           std::vector<exchange_ptr> resend) {
  http2_origins_.at(which.where()).streams = which.capacity();
  if (closed || (which.idle() && !is_current(which)))
    retire(which.shared_from_this());
  resubmit(std::move(resend));
  serve_waiting();
  count();
}

void pool::fall_back(const http2::session& which) {
  http2_origins_.at(which.where()).http1_until =
      steady::now() + http2::fallback_period;
}

void pool::forget_session(const pooled_connection& which) {
  const auto found = http2_origins_.find(which.where());
  if (found == http2_origins_.end())
    return;
  auto& of = found->second;
  if (std::erase_if(of.sessions,
                    [&](const auto& each) { return each.get() == &which; })
      > 0)
    of.remember_until = steady::now() + remember_protocol;
}

void pool::sweep_origins(steady::time_point now) {
  if (now < next_origin_sweep_)
    return;
  next_origin_sweep_ = now + std::chrono::seconds{1};
  std::vector<pooled_ptr> surplus;
  for (const auto& [where, each] : http2_origins_) {
    std::size_t idle = 0;
    for (const auto& session : each.sessions)
      if (session->idle() && ++idle > options().max_idle_per_origin
          && now - session->idle_since() >= surplus_after)
        surplus.push_back(session);
  }
  for (const auto& each : surplus)
    retire(each);
  std::erase_if(http2_origins_, [now](const auto& entry) {
    const auto& each = entry.second;
    return each.sessions.empty() && each.dials.empty()
           && now >= std::max({each.remember_until, each.http1_until,
                               each.no_diversion_until});
  });
}

} // namespace postrider::net::client
