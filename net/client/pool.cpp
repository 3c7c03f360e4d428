#include "net/client/pool.hpp"

#include "core/failpoint.hpp"
#include "net/client/http1/request_head.hpp"
#include "net/client/settings.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

namespace {

constexpr std::size_t most_waiting = 100'000;
constexpr std::size_t scratch_size = 64 * 1024;

/// A server with only HTTP/2 fails the handshake or selects no protocol.
bool may_lack_http1(const dial_result& result) {
  return result.link ? !result.link->negotiated("http/1.1")
                     : result.error == attempt_error::tls_failure;
}

} // namespace

pool::pool(boost::asio::io_context& io, http_client_settings settings,
           std::shared_ptr<http_client_meters> meters)
    : io_{io},
      settings_{std::move(settings)},
      workers_{settings_->workers},
      meters_{std::move(meters)},
      names_{io, settings_->options.names, *meters_},
      scratch_(scratch_size),
      ready_{io},
      timer_{io} {}

const http_client_options& pool::options() const {
  return settings_->options;
}

void pool::apply(http_client_settings settings) {
  settings_ = std::move(settings);
  streams_.mark_outdated();
  // Backwards: one that leaves is replaced by one that was looked at.
  for (auto i = connections_.size(); i-- > 0;)
    if (const auto each = connections_[i]; each->idle())
      retire(each);
  serve_waiting();
  count();
}

void pool::submit(exchange_ptr work) {
  if (stopped_)
    return settle(std::move(work), attempt_error::cancelled);
  if (auto why = refuse_request(work->request))
    return settle(std::move(work), attempt_error::internal, std::move(*why));
  POSTRIDER_IF_FAILS("defect.success_first", attempt_result early;
                     early.status = 200; work->done(std::move(early)));
  keep_time();
  work->request.http2 = work->request.http2 && work->request.target.tls;
  if (work->request.resolve_again && rechecking_ < most_waiting
      && await_addresses(work))
    count();
  else
    admit(std::move(work));
}

void pool::admit(exchange_ptr work) {
  // If it overtook those that wait, busy sessions would never make room.
  if (!waiting_.empty() || !serve(work)) {
    if (waiting_.size() >= most_waiting)
      return settle(std::move(work), attempt_error::local_resources,
                    "connection pool queue is full");
    waiting_.push_back(std::move(work));
  }
  count();
}

bool pool::serve(exchange_ptr& work) {
  if (work->request.http2 && multiplex(work))
    return true;
  if (!work->needs_fresh && reuse(work))
    return true;
  if (open() >= options().max_connections && !retire_any_idle())
    return false;
  begin_dial(std::move(work));
  return true;
}

void pool::serve_waiting() {
  if (!waiting_.empty())
    discount_stall(steady::now());
  while (!waiting_.empty() && serve(waiting_.front()))
    waiting_.pop_front();
}

bool pool::reuse(exchange_ptr& work) {
  while (const auto found = idles_.take(work->request)) {
    // Bytes that came since the last response would be taken for the answer
    // to this request (D-11).
    if (steady::now() - found->born() < options().max_connection_age
        && found->still_quiet()) {
      found->start(std::move(work));
      meters_->reused.add();
      return true;
    }
    retire(found);
  }
  return false;
}

std::shared_ptr<byte_stream>
pool::open_stream(const url& where, std::shared_ptr<const endpoint_extras> as,
                  steady::duration timeout,
                  std::weak_ptr<stream_handler> handler) {
  if (stopped_)
    return nullptr;
  keep_time();
  return streams_.open({io_, names_, settings_, *meters_, *workers_}, where,
                       std::move(as), steady::now() + timeout,
                       std::move(handler));
}

void pool::begin_dial(exchange_ptr work) {
  const auto& request = work->request;
  const auto deadline =
      std::min(work->deadline, steady::now() + request.connect_timeout);
  const auto which = dials_.insert(dials_.end(), dialling{});
  which->connecting = std::make_shared<dial>(
      dial_tools{io_, names_, settings_, *meters_, *workers_}, request.target,
      request.extras, deadline,
      [this, which](dial_result result) { dialled(which, std::move(result)); },
      dial_peer{request.tenant, request.http2});
  if (request.http2) {
    which->to = &http2_origins_[origin_of(request)];
    which->to->dials.push_back(which);
  }
  which->work = std::move(work);
  which->connecting->start();
}

pool::dialling pool::take_dial(dial_position which) {
  auto taken = std::move(*which);
  if (taken.to != nullptr)
    std::erase(taken.to->dials, which);
  dials_.erase(which);
  return taken;
}

void pool::dialled(dial_position which, dial_result result) {
  discount_stall(steady::now());
  // The dial is in the middle of this call and must outlive it.
  auto done = take_dial(which);
  done.work->deadline += done.connecting->time_excused();
  done.work->timings.dns = result.dns;
  done.work->timings.connect = result.connect;
  done.work->timings.tls = result.tls;
  if (done.work->diverted && may_lack_http1(result))
    undo_diversion(std::move(done.work));
  else if (!result.link)
    fail_dial(done, result.error, std::move(result.detail));
  else if (done.to != nullptr && result.link->negotiated("h2"))
    start_session(done, std::move(*result.link), result.path);
  else
    start_connection(done, std::move(*result.link), result.path);
}

void pool::fail_dial(dialling& done, attempt_error error, std::string detail) {
  release_followers(done, steady::time_point::max());
  serve_waiting();
  count();
  settle(std::move(done.work), error, std::move(detail));
}

void pool::start_connection(dialling& done, transport link, const route& path) {
  const auto made = std::make_shared<connection>(
      *this, done.connecting->settings(), scratch_,
      origin_of(done.work->request), std::move(link));
  if (!enlist(made, done, path))
    return fail_dial(done, attempt_error::local_resources,
                     "cannot register the socket with epoll");
  meters_->fresh.add();
  if (done.to != nullptr) {
    done.to->streams = 0;
    done.to->has_negotiated = !done.to->sessions.empty();
    done.work->lower_case = done.to->has_negotiated;
  }
  made->start(std::move(done.work));
  release_followers(done, steady::time_point::max());
  count();
}

bool pool::enlist(const pooled_ptr& made, const dialling& from,
                  const route& path) {
  if (!ready_.add(made))
    return false;
  made->path = path;
  made->host_moved = from.host_moved;
  made->slot = connections_.size();
  connections_.push_back(made);
  meters_->opened.add();
  return true;
}

void pool::became_idle(const connection_ptr& which) {
  if (stopped_ || !is_current(*which))
    retire(which);
  else
    idles_.put(which);
  serve_waiting();
  count();
}

void pool::closed(connection& which) {
  idles_.remove(which);
  forget(which);
  serve_waiting();
  count();
}

void pool::went_stale(connection& which, exchange_ptr work) {
  forget(which);
  work->needs_fresh = true;
  begin_dial(std::move(work));
  count();
}

void pool::retire(const pooled_ptr& which) {
  which->close();
  idles_.remove(*which);
  forget_session(*which);
  forget(*which);
}

bool pool::retire_any_idle() {
  if (idles_.size() + idle_sessions_ == 0)
    return false;
  // Starts where the last search ended, so that it is short on average.
  for (std::size_t i = 0; i < connections_.size(); ++i) {
    sweep_ = (sweep_ + 1) % connections_.size();
    const auto candidate = connections_[sweep_];
    if (candidate->idle()) {
      retire(candidate);
      return true;
    }
  }
  return false;
}

void pool::forget(pooled_connection& which) {
  const auto slot = which.slot;
  connections_.back()->slot = slot;
  std::swap(connections_[slot], connections_.back());
  connections_.pop_back();
}

void pool::count() {
  const auto unused = idles_.size() + idle_sessions_;
  idle_.store(unused, std::memory_order_relaxed);
  active_.store(connections_.size() - unused + dials_.size() + waiting_.size()
                    + rechecking_,
                std::memory_order_relaxed);
}

} // namespace postrider::net::client
