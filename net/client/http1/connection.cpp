#include "net/client/http1/connection.hpp"

#include "core/failpoint.hpp"
#include "net/client/http1/request_head.hpp"
#include "net/client/pool.hpp"
#include "net/client/proxy_refusal.hpp"
#include "net/client/response_text.hpp"
#include "net/client/settings.hpp"

#include <algorithm>
#include <utility>

namespace postrider::net::client {

namespace {

// Below this, one TLS record for head and body costs less than two.
constexpr std::size_t joined_body = 12 * 1024;

} // namespace

void connection::start(exchange_ptr work) {
  work_ = std::move(work);
  if (!reused_)
    link_.on_late_answer([weak = weak_from_this()] {
      if (const auto self = weak.lock())
        self->ready(false);
    });
  const auto& request = work_->request;
  write_request_head(
      request, head_,
      {.lower_case = work_->lower_case,
       .absolute = path.kind == route_kind::forwarded,
       .proxy_credentials = settings_->options.proxy_credentials});
  body_left_ = {};
  if (request.body)
    body_left_ = *request.body;
  if (link_.secured() && body_left_.size() <= joined_body) {
    head_ += body_left_;
    body_left_ = {};
  }
  head_left_ = head_;
  reader_.emplace(request.whole_answer ? settings_->whole : settings_->limits);
  body_deadline_ = steady::time_point::max();
  POSTRIDER_FAILPOINT("client.begins");
  if (too_late(request, steady::now()))
    return give_up_soon();
  owner_.meters().http1_requests.add();
  POSTRIDER_FAILPOINT("client.connected");
  POSTRIDER_IF_FAILS(
      "client.half_sent",
      link_.write(head_left_.substr(0, head_left_.size() / 2), {});
      POSTRIDER_FAILPOINT("client.half_sent_crash"));
  push();
}

void connection::give_up_soon() {
  // Whoever has started this still works with it.
  boost::asio::post(link_.socket().get_executor(),
                    [this, self = shared_from_this()] {
                      if (work_)
                        give_up(attempt_error::cancelled);
                    });
}

void connection::push() {
  std::size_t sent = 0;
  while (!written() && !write_broken_) {
    if (sent >= max_write_per_turn)
      return yield();
    const auto [what, bytes] =
        link_.write(head_left_, body_left_.substr(0, max_write_per_turn));
    if (what == transport::state::want_write
        || what == transport::state::want_read)
      return; // `ready` leads here again
    if (what != transport::state::done) {
      // The peer may have answered before it closed: reading will tell.
      write_broken_ = true;
      return;
    }
    sent += bytes;
    if (owes_body())
      extend_grace();
    const auto of_head = std::min(bytes, head_left_.size());
    head_left_.remove_prefix(of_head);
    body_left_.remove_prefix(bytes - of_head);
    if (written())
      POSTRIDER_FAILPOINT("client.sent");
  }
}

void connection::yield() {
  yielded_ = true;
  boost::asio::post(link_.socket().get_executor(),
                    [this, self = shared_from_this()] {
                      yielded_ = false;
                      ready(false);
                    });
}

void connection::pull() {
  const auto* const of = work_.get();
  while (work_.get() == of) {
    const auto [what, bytes] = link_.read(scratch_.data(), scratch_.size());
    if (what == transport::state::want_read
        || what == transport::state::want_write)
      return;
    if (what != transport::state::done)
      return broken();
    const bool all =
        !ended_
        && (link_.secured() ? link_.drained() : bytes < scratch_.size());
    take({scratch_.data(), bytes});
    if (all)
      return; // the next edge is still to come
  }
}

void connection::take(std::string_view bytes) {
  if (!reader_->started()) {
    const auto waited = steady::now() - work_->started;
    work_->timings.first_byte =
        std::chrono::duration_cast<std::chrono::milliseconds>(waited);
    owner_.meters().first_byte.observe(waited);
  }
  const bool is_surplus = reader_->finished();
  reader_->feed(bytes);
  if (reader_->has_status())
    POSTRIDER_FAILPOINT("client.status_read");
  if (is_surplus || (reader_->finished() && !owes_body()))
    return complete();
  if (reader_->has_status() && body_deadline_ == steady::time_point::max())
    extend_grace();
}

/// A receiver may accept a request first and read its body afterwards.
bool connection::owes_body() const {
  return !written() && !write_broken_ && reader_->status() / 100 == 2;
}

void connection::extend_grace() {
  body_deadline_ = settings_->options.await_body || work_->request.whole_answer
                       ? work_->deadline
                       : std::min(work_->deadline, steady::now() + body_grace);
}

void connection::broken() {
  if (!reader_->started()) {
    if (reused_ || POSTRIDER_FAILS("defect.hidden_retry")) {
      close();
      return owner_.went_stale(*this, std::move(work_));
    }
    // Under TLS 1.3 a refusal of the client arrives after the handshake.
    if (auto why = link_.refusal())
      return give_up(attempt_error::tls_failure, std::move(why->what));
  }
  reader_->end_of_stream();
  complete();
}

attempt_result connection::take_result() {
  attempt_result result;
  reader_->move_into(result);
  if (path.kind != route_kind::forwarded || !result.status)
    return result;
  if (auto refusal = forwarding_refusal(*result.status, result.headers)) {
    result = {};
    result.error = refusal->error;
    result.detail = std::move(refusal->detail);
  }
  return result;
}

void connection::complete() {
  const auto self = std::static_pointer_cast<connection>(shared_from_this());
  const bool misdirected = reader_->status() == misdirected_request;
  if (misdirected && work_->retry_misdirected()) {
    close();
    return owner_.went_stale(*this, std::move(work_));
  }
  auto result = take_result();
  if (work_->request.text_response)
    decode_response_text(result, reader_->excerpt_limit());
  result.connection_reused = reused_;
  const bool keep = reader_->reusable() && written() && !write_broken_
                    && !ended_ && !misdirected;
  reader_.reset();
  auto work = std::move(work_);
  if (keep) {
    idle_since_ = steady::now();
    reused_ = true;
    owner_.became_idle(self);
  } else {
    close();
    owner_.closed(*self);
  }
  POSTRIDER_IF_FAILS(
      "defect.redirect_followed",
      const auto to = find_header(result.headers, "location");
      if (result.status.value_or(0) / 100 == 3 && to) {
        work->request.target = std::get<url>(parse_url(*to));
        return owner_.submit(std::move(work));
      });
  settle(std::move(work), std::move(result));
}

void connection::give_up(attempt_error error, std::string detail) {
  const auto self = shared_from_this();
  auto result = take_result();
  if (work_->request.whole_answer)
    result.status.reset(); // it means nothing without the body
  result.error = error;
  result.detail = std::move(detail);
  result.connection_reused = reused_;
  reader_.reset();
  auto work = std::move(work_);
  close();
  owner_.closed(*this);
  settle(std::move(work), std::move(result));
}

bool connection::nothing_to_read() {
  return link_.read(scratch_.data(), scratch_.size()).what
         == transport::state::want_read;
}

void connection::tick(steady::time_point now) {
  // A slow reader makes room long before the socket is reported as writable.
  if (now >= body_deadline_ && owes_body() && !yielded_)
    push();
  const bool is_decided = reader_->in_body() && !work_->request.whole_answer;
  if (now >= std::min(work_->deadline, body_deadline_) && !is_decided
      && !reader_->finished())
    time_out();
  else if (now >= body_deadline_)
    complete();
  else if (too_late(work_->request, now - work_->request.abort_after))
    cancel();
}

void connection::time_out() {
  // Some servers go on waiting for a renegotiation that was refused.
  if (auto why = link_.refusal(); why && why->declined && !reader_->started())
    return give_up(attempt_error::tls_failure, std::move(why->what));
  give_up(written() ? attempt_error::timeout_response
                    : attempt_error::write_timeout);
}

void connection::cancel() {
  if (reader_->has_status()) {
    work_->was_misdirected = true; // so that it is not sent again
    return complete();
  }
  // The request must not reach the receiver after another node has taken over.
  link_.discard_unsent();
  give_up(attempt_error::cancelled);
}

void connection::ready(bool ended) {
  if (closed_)
    return;
  ended_ |= ended;
  if (idle()) {
    if (nothing_to_read()) // under TLS, a ticket or a new key
      return;
    close();
    return owner_.closed(*this);
  }
  if (!yielded_)
    push();
  // An early response must not cut off a body that the socket still takes.
  if (!yielded_)
    pull();
  if (work_ && !yielded_ && reader_->finished() && !owes_body())
    complete();
}

} // namespace postrider::net::client
