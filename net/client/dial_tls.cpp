// The TLS handshake of a dial.
#include "core/endpoint_extras.hpp"
#include "net/client/dial.hpp"
#include "net/client/settings.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <utility>

namespace postrider::net::client {

void dial::begin_tls() {
  auto tls = tools_.settings->tls.connect(
      where_, result_.link->socket().native_handle(), peer_, as_.get(),
      may_resume_);
  if (!tls)
    return fail(attempt_error::local_resources, "TLS setup failed");
  offered_session_ = offered_session(tls.get());
  const auto now = steady::now();
  next_at_ = now + (deadline_ - now) / 2;
  rank_ = tools_.workers.next_rank();
  result_.link->secure(std::move(tls));
  shake();
}

void dial::shake() {
  phase_ = phase::computing;
  queued_at_ = steady::now();
  step_.link.emplace(std::move(*result_.link));
  result_.link.reset();
  // The loop outlasts the step, and the dial is released only on the loop.
  auto job = [self = shared_from_this(),
              running = boost::asio::make_work_guard(tools_.io)]() mutable {
    self->compute_step();
    auto& io = self->tools_.io;
    boost::asio::post(io,
                      [self = std::move(self), running = std::move(running)] {
                        self->step_computed();
                      });
  };
  if (tools_.workers.submit(peer_.tenant, rank_, std::move(job)))
    return;
  step_.link.reset();
  fail(attempt_error::local_resources, "cannot start a thread");
}

/// On a worker's thread, which alone has OpenSSL's reason for a failure.
void dial::compute_step() noexcept {
  try {
    step_.state = step_.link->handshake();
    if (step_.state == transport::state::failed
        || step_.state == transport::state::end)
      step_.fault = step_.link->fault();
  } catch (const std::bad_alloc&) {
    step_.state = transport::state::failed;
    step_.fault.what = "out of memory"; // fits without an allocation
  }
}

/// False if a step is running. Its socket is then closed when it ends.
bool dial::withdraw_step() {
  if (phase_ != phase::computing
      || !tools_.workers.withdraw(peer_.tenant, rank_))
    return false;
  step_.link.reset();
  return true;
}

void dial::step_computed() {
  if (phase_ != phase::computing)
    return step_.link.reset();
  result_.link.emplace(std::move(*step_.link));
  step_.link.reset();
  const auto excused =
      std::min(steady::now() - queued_at_, max_excused - excused_);
  excused_ += excused;
  deadline_ += excused;
  next_at_ += excused;
  phase_ = phase::handshaking;
  switch (step_.state) {
  case transport::state::done:
    result_.tls = lap(tools_.meters.tls);
    (result_.link->resumed() ? tools_.meters.tls_resumed
                             : tools_.meters.tls_full)
        .add();
    if (!result_.link->allow_late_authentication(tools_.workers, peer_.tenant))
      return fail(attempt_error::local_resources, "TLS setup failed");
    return finish();
  case transport::state::want_read:
    return wait_for(tcp_socket::wait_read);
  case transport::state::want_write:
    return wait_for(tcp_socket::wait_write);
  default:
    break;
  }
  const auto& fault = step_.fault;
  if (fault.certificate)
    return fail(attempt_error::tls_certificate, fault.what);
  if (offered_session_)
    dial_without_session();
  if (!fallback_)
    return fail(attempt_error::tls_failure, fault.what);
  phase_ = phase::falling_back;
  result_.link.reset();
}

/// Some servers and middleboxes fail or hang when they are offered a session. A
/// handshake that is only slow goes on, and the first to succeed is used.
void dial::dial_without_session() {
  offered_session_ = false;
  fallback_ = std::make_shared<dial>(
      tools_, where_, as_, deadline_,
      [weak = weak_from_this()](dial_result result) {
        if (const auto self = weak.lock())
          self->fell_back(std::move(result));
      },
      peer_);
  fallback_->direct_ = direct_;
  fallback_->may_resume_ = false;
  fallback_->excused_ = excused_;
  fallback_->start();
}

void dial::fell_back(dial_result result) {
  const auto excused = std::exchange(fallback_, nullptr)->excused_;
  if (!result.link) {
    if (phase_ == phase::falling_back)
      fail(result.error, std::move(result.detail));
    return;
  }
  result.link->suspend_resumption();
  excused_ = std::max(excused_, excused);
  result_.link.emplace(std::move(*result.link));
  result_.path = result.path;
  result_.tls = std::chrono::duration_cast<std::chrono::milliseconds>(
      steady::now() - lap_from_);
  finish();
}

} // namespace postrider::net::client
