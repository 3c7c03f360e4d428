// The TLS handshake of a dial.
#include "core/endpoint_extras.hpp"
#include "net/client/dial.hpp"
#include "net/client/settings.hpp"

#include <utility>

namespace postrider::net::client {

void dial::begin_tls() {
  auto tls = tools_.settings->tls.connect(
      where_, result_.link->socket().native_handle(), peer_,
      as_ ? as_->identity : nullptr, may_resume_);
  if (!tls)
    return fail(attempt_error::local_resources, "TLS setup failed");
  offered_session_ = offered_session(tls.get());
  const auto now = steady::now();
  next_at_ = now + (deadline_ - now) / 2;
  phase_ = phase::handshaking;
  result_.link->secure(std::move(tls));
  shake();
}

void dial::shake() {
  switch (result_.link->handshake()) {
  case transport::state::done:
    result_.tls = lap(tools_.meters.tls);
    (result_.link->resumed() ? tools_.meters.tls_resumed
                             : tools_.meters.tls_full)
        .add();
    return finish();
  case transport::state::want_read:
    return wait_for(tcp_socket::wait_read);
  case transport::state::want_write:
    return wait_for(tcp_socket::wait_write);
  default:
    break;
  }
  const auto fault = result_.link->fault();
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
  fallback_->start();
}

void dial::fell_back(dial_result result) {
  fallback_.reset();
  if (!result.link) {
    if (phase_ == phase::falling_back)
      fail(result.error, std::move(result.detail));
    return;
  }
  result.link->suspend_resumption();
  result_.link.emplace(std::move(*result.link));
  result_.tls = std::chrono::duration_cast<std::chrono::milliseconds>(
      steady::now() - lap_from_);
  finish();
}

} // namespace postrider::net::client
