#include "net/client/http2/session.hpp"

#include "net/client/http2/limits.hpp"
#include "net/client/pool.hpp"
#include "net/client/settings.hpp"

#include <boost/asio/post.hpp>
#include <nghttp2/nghttp2.h>

#include <algorithm>
#include <utility>

namespace postrider::net::client::http2 {

namespace {

void report(stream& ended) {
  attempt_result result;
  ended.reply.move_into(result, ended.work->request.text_response);
  if (ended.error != attempt_error::none)
    result.error = ended.error;
  result.detail = std::move(ended.detail);
  result.connection_reused = ended.reused;
  settle(std::move(ended.work), std::move(result));
}

} // namespace

session::session(pool& owner, http_client_settings settings,
                 std::span<char> scratch, origin where, transport link,
                 std::size_t expected_streams)
    : pooled_connection{owner, std::move(settings), scratch, std::move(where),
                        std::move(link)},
      handle_{make_handle()},
      capacity_{expected_streams} {}

std::size_t session::room() const {
  const auto taken = streams_.size() + queue_.size();
  return draining_ || lacks_window_ || taken >= capacity_ ? 0
                                                          : capacity_ - taken;
}

void session::start(exchange_ptr work) {
  const auto& limits =
      work->request.whole_answer ? settings_->whole : settings_->limits;
  queue_.emplace_back(std::move(work), limits);
  bodies_queued_ += queue_.back().body_left.size();
  if (const auto now = steady::now(); idle_ && now - idle_since_ >= ping_after)
    ping(now);
  set_idle(false);
  advance_soon();
}

void session::advance_soon() {
  if (std::exchange(flush_posted_, true))
    return;
  boost::asio::post(link_.socket().get_executor(),
                    [this, self = shared_from_this()] {
                      flush_posted_ = false;
                      if (!closed_)
                        advance();
                    });
}

void session::extend_queued_deadlines(steady::duration by) {
  for (const auto& each : queue_)
    each.work->deadline += by;
}

void session::ready(bool ended) {
  if (closed_)
    return;
  pull(ended);
  advance();
}

void session::advance() {
  reap();
  while (!closed_) {
    flush();
    if (reject_if_broken() || !reap())
      break;
  }
  lacks_window_ = !closed_ && has_settings_ && !has_window()
                  && (!queue_.empty() || bodies_left_ >= max_waiting_bodies);
  if (draining_)
    hand_back_queue(0, !made_progress_);
  else
    hand_back_queue(queue_to_keep(), false);
  conclude();
}

std::size_t session::queue_to_keep() const {
  // The server may have lowered its limit.
  const auto slots = capacity_ - std::min(capacity_, streams_.size());
  if (!lacks_window_)
    return slots;
  std::size_t count = 0;
  std::size_t bytes = bodies_left_;
  for (auto each = queue_.begin();
       each != queue_.end() && bytes < max_waiting_bodies; ++each, ++count)
    bytes += each->body_left.size();
  return std::min(slots, count);
}

bool session::reap() {
  const auto before = streams_.size();
  for (auto next = streams_.begin(); next != streams_.end();)
    if (const auto each = next++; each->over())
      end_stream(each);
  return streams_.size() != before;
}

bool session::objects_to_http2(std::uint32_t code) {
  return code != NGHTTP2_NO_ERROR && code != NGHTTP2_INTERNAL_ERROR
         && code != NGHTTP2_REFUSED_STREAM && code != NGHTTP2_CANCEL
         && code != NGHTTP2_STREAM_CLOSED;
}

void session::end_stream(position which) {
  if (which->reply.status() == misdirected_request) {
    draining_ = true;
    if (which->work->retry_misdirected())
      return hand_back(which, false);
  }
  if (which->reply.complete())
    return finish(which);
  const auto code = which->close_code;
  if (objects_to_http2(code)) {
    owner_.fall_back(*this);
    draining_ = true;
  }
  if (!which->reply.started() && code == NGHTTP2_HTTP_1_1_REQUIRED) {
    which->work->request.http2 = false;
    owner_.meters().unprocessed.add();
    return hand_back(which, false);
  }
  if (!which->reply.started() && code == NGHTTP2_REFUSED_STREAM) {
    const bool by_goaway = which->id > goaway_id_;
    // One more try here, which may be all that a server needs that refuses
    // streams until its SETTINGS are acknowledged.
    draining_ = draining_ || which->work->refusals > 0;
    owner_.meters().unprocessed.add();
    return hand_back(which, !by_goaway || !made_progress_);
  }
  which->reply.cut();
  if (which->reply.has_status())
    return finish(which);
  finish(which, attempt_error::connection_reset,
         std::string{"the HTTP/2 stream was reset with "}
             + nghttp2_http2_strerror(code));
}

void session::finish(position which, attempt_error error, std::string detail) {
  which->error = error;
  which->detail = std::move(detail);
  const bool open = which->id != 0;
  if (open) {
    bodies_left_ -= which->body_left.size();
    detach(*which);
  } else {
    bodies_queued_ -= which->body_left.size();
  }
  ended_.splice(ended_.end(), open ? streams_ : queue_, which);
}

void session::hand_back(position which, bool counted, attempt_error error,
                        std::string detail) {
  which->resend = !counted || ++which->work->refusals <= max_refusals;
  if (!which->resend && detail.empty())
    detail = "the server refused the HTTP/2 request "
             + std::to_string(which->work->refusals)
             + " times without processing it";
  finish(which, error, std::move(detail));
}

void session::hand_back_queue(std::size_t keep, bool counted) {
  if (queue_.size() <= keep)
    return;
  auto next = std::next(queue_.begin(), static_cast<std::ptrdiff_t>(keep));
  while (next != queue_.end())
    hand_back(next++, counted);
}

void session::lose_connection(attempt_error error, const std::string& detail) {
  reap();
  while (!streams_.empty()) {
    const auto each = streams_.begin();
    if (each->reply.started()) {
      each->reply.cut();
      finish(each, each->reply.has_status() ? attempt_error::none : error,
             detail);
    } else if (each->starts_at >= written_) {
      hand_back(each, !made_progress_, error, detail);
    } else if (each->reused && error == attempt_error::connection_reset
               && !std::exchange(each->work->needs_fresh, true)) {
      hand_back(each, false); // as for a stale HTTP/1.1 connection
    } else {
      finish(each, error, detail);
    }
  }
  while (!queue_.empty())
    hand_back(queue_.begin(), !made_progress_, error, detail);
  write_broken_ = true;
  close();
}

void session::reject_server(const std::string& detail) {
  owner_.fall_back(*this);
  lose_connection(attempt_error::malformed_response, detail);
}

bool session::reject_if_broken() {
  if (our_error_ != 0)
    reject_server(std::string{"the server broke the HTTP/2 protocol: "}
                  + nghttp2_http2_strerror(our_error_));
  return closed_;
}

void session::conclude() {
  const auto self = shared_from_this();
  const bool empty = streams_.empty() && queue_.empty();
  if (empty && (draining_ || !unsent_.empty()))
    close();
  if (streams_.empty())
    silent_since_ = never;
  if (queue_.empty())
    queue_blocked_since_ = never;
  set_idle(empty && !closed_ && pinged_at_ == never);
  auto ended = std::exchange(ended_, {});
  std::vector<exchange_ptr> again;
  for (auto& each : ended)
    if (each.resend)
      again.push_back(std::move(each.work));
  owner_.session_changed(*this, closed_, std::move(again));
  for (auto& each : ended)
    if (!each.resend)
      report(each);
}

void session::set_idle(bool idle) {
  if (std::exchange(idle_, idle) == idle)
    return;
  if (idle)
    idle_since_ = steady::now();
  owner_.count_idle_session(idle);
}

void session::tick(steady::time_point now) {
  if (!expire_streams(now)) {
    // RST_STREAM would only queue up behind the request, which must not reach
    // the receiver after another node has taken over.
    link_.discard_unsent();
    lose_connection(attempt_error::connection_reset,
                    "the HTTP/2 connection was closed to abort another request "
                    "whose lease had expired");
  } else {
    watch_server(now);
  }
  advance();
}

/// False if a request was aborted that may not have left this machine yet.
bool session::expire_streams(steady::time_point now) {
  bool aborted_in_transit = false;
  for (auto next = streams_.begin(); next != streams_.end();) {
    const auto each = next++;
    const auto& request = each->work->request;
    if (now >= std::min(each->work->deadline, each->body_deadline)) {
      if (each->reply.has_head()) {
        finish(each);
        continue;
      }
      finish(each, each->ends_at <= written_ ? attempt_error::timeout_response
                                             : attempt_error::write_timeout);
      ping(now);
    } else if (too_late(request, now - request.abort_after)) {
      const bool decided = each->reply.has_status();
      aborted_in_transit |= !decided && last_answered_ <= each->last_id_at_end;
      finish(each, decided ? attempt_error::none : attempt_error::cancelled);
    }
  }
  for (auto next = queue_.begin(); next != queue_.end();)
    if (const auto each = next++; now >= each->work->deadline)
      finish(each, attempt_error::write_timeout,
             "the server allowed no HTTP/2 stream for the request in time");
  return !aborted_in_transit || !has_unacknowledged_bytes();
}

void session::watch_server(steady::time_point now) {
  if (silent_since_ <= now - ping_after)
    ping(now);
  if (!queue_.empty() && has_settings_)
    queue_blocked_since_ = std::min(queue_blocked_since_, now);
  if (pinged_at_ != never)
    for (auto next = queue_.begin(); next != queue_.end();)
      if (const auto each = next++;
          now - pinged_at_ >= std::min<steady::duration>(
              stall_timeout, each->work->request.timeout / 4)) {
        // Its other idle connections are likely to be dead too.
        each->work->needs_fresh = true;
        hand_back(each, !made_progress_);
        draining_ = true;
      }
  draining_ = draining_ || pinged_at_ <= now - ping_timeout
              || queue_blocked_since_ <= now - stall_timeout;
}

void session::cancel() {
  if (!streams_.empty())
    write_broken_ = true;
  while (!streams_.empty()) {
    const bool decided = streams_.front().reply.has_status();
    if (!decided)
      link_.discard_unsent();
    finish(streams_.begin(),
           decided ? attempt_error::none : attempt_error::cancelled);
  }
  while (!queue_.empty())
    finish(queue_.begin(), attempt_error::cancelled);
  close();
  conclude();
}

void session::close() {
  if (closed_)
    return;
  draining_ = true;
  set_idle(false);
  if (!write_broken_ && unsent_.empty())
    say_goodbye();
  pooled_connection::close();
}

} // namespace postrider::net::client::http2
