#include "net/client/transport.hpp"

#include "net/client/tls/late_authentication.hpp"
#include "net/client/tls/tls_state.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <limits>

namespace postrider::net::client {

namespace {

bool try_again(int code) {
  return code == EAGAIN || code == EWOULDBLOCK;
}

// The buffer of sendmsg is not const, but only read.
iovec slice(std::string_view text) {
  return {const_cast<char*>(text.data()), text.size()};
}

// SSL_get_error looks at the thread's queue: leftovers would mislead it.
// Looking is much cheaper than clearing.
void clear_tls_errors() {
  if (ERR_peek_error() != 0)
    ERR_clear_error();
}

} // namespace

transport::~transport() {
  close();
}

transport::outcome transport::of_tls(int result) {
  if (result > 0)
    return {state::done, static_cast<std::size_t>(result)};
  switch (SSL_get_error(tls_.get(), result)) {
  case SSL_ERROR_WANT_READ:
    return {state::want_read};
  case SSL_ERROR_WANT_WRITE:
    return {state::want_write};
  case SSL_ERROR_WANT_X509_LOOKUP:
    late_->answer(tls_.get());
    return {answering() ? state::want_read : state::failed};
  case SSL_ERROR_ZERO_RETURN:
    return {state::end};
  default:
    // Under TLS 1.3 a server can refuse a session after our handshake is done.
    if (resumed() && received_alert())
      suspend_resumption();
    return {state::failed};
  }
}

transport::state transport::handshake() {
  clear_tls_errors();
  const auto result = of_tls(SSL_do_handshake(tls_.get())).what;
  auto& resumption = state_of(tls_.get()).resumption;
  if (resumption && result != state::want_read && result != state::want_write)
    resumption->conclude(result == state::done && resumed());
  // Thousands of handshakes can be waiting for their servers at once.
  if (result == state::want_read
      && BIO_number_read(SSL_get_rbio(tls_.get())) == 0)
    SSL_free_buffers(tls_.get());
  return result;
}

bool transport::resumed() const {
  return SSL_session_reused(tls_.get()) == 1;
}

void transport::suspend_resumption() {
  if (auto& resumption = state_of(tls_.get()).resumption)
    resumption->suspend();
}

bool transport::allow_late_authentication(tenant_workers& workers,
                                          const std::string& tenant) {
  if (!state_of(tls_.get()).offered_late_authentication
      || SSL_version(tls_.get()) < TLS1_3_VERSION || negotiated("h2"))
    return true;
  late_ = std::make_shared<late_authentication>(socket_.get_executor(), workers,
                                                tenant, handle_);
  return late_->attach(tls_.get());
}

void transport::on_late_answer(std::function<void()> resume) {
  if (late_)
    late_->on_answered(std::move(resume));
}

bool transport::answering() const {
  return late_ && late_->answering();
}

tls_fault transport::fault() const {
  return late_ && late_->fault() ? *late_->fault() : explain_tls(tls_.get());
}

std::optional<tls_fault> transport::refusal() const {
  if (!tls_ || answering())
    return std::nullopt;
  auto why = fault();
  if (why.alert || why.declined)
    return why;
  return std::nullopt;
}

bool transport::drained() const {
  return tls_ && !answering() && state_of(tls_.get()).socket_empty
         && SSL_has_pending(tls_.get()) == 0;
}

transport::outcome transport::read(char* into, std::size_t room) {
  if (answering())
    return {state::want_read};
  if (late_ && late_->fault())
    return {state::failed};
  if (late_)
    late_->flush(); // if the socket is broken, reading will tell
  if (tls_) {
    clear_tls_errors();
    const auto most = std::min<std::size_t>(room, 1 << 20);
    const auto got = of_tls(SSL_read(tls_.get(), into, static_cast<int>(most)));
    // Reading a TLS 1.3 ticket allocates a write buffer of 16 KiB, which would
    // stay until the next request.
    if (got.what == state::done && drained())
      SSL_free_buffers(tls_.get());
    return got;
  }
  for (;;) {
    const auto got = recv(handle_, into, room, 0);
    if (got > 0)
      return {state::done, static_cast<std::size_t>(got)};
    if (got == 0)
      return {state::end};
    if (errno != EINTR)
      return {try_again(errno) ? state::want_read : state::failed};
  }
}

transport::outcome transport::write_tls(std::string_view bytes) {
  if (answering())
    return {state::want_write};
  if (late_ && late_->fault())
    return {state::failed};
  if (unflushed_ == 0) {
    clear_tls_errors();
    allow_another_ticket(state_of(tls_.get()));
    const auto most = std::min<std::size_t>(bytes.size(), 1 << 20);
    const auto wrote =
        of_tls(SSL_write(tls_.get(), bytes.data(), static_cast<int>(most)));
    if (!late_ || wrote.what != state::done)
      return wrote;
    unflushed_ = wrote.bytes;
  }
  switch (late_->flush()) {
  case late_authentication::output::sent:
    return {state::done, std::exchange(unflushed_, 0)};
  case late_authentication::output::blocked:
    return {state::want_write};
  default:
    return {state::failed};
  }
}

transport::outcome transport::write(std::string_view head,
                                    std::string_view body) {
  if (tls_)
    return write_tls(head.empty() ? body : head);
  iovec slices[]{slice(head), slice(body)};
  msghdr message{};
  message.msg_iov = slices;
  message.msg_iovlen = 2;
  for (;;) {
    const auto sent = sendmsg(handle_, &message, MSG_NOSIGNAL);
    if (sent >= 0)
      return {state::done, static_cast<std::size_t>(sent)};
    if (errno != EINTR)
      return {try_again(errno) ? state::want_write : state::failed};
  }
}

int transport::take_over() {
  boost::system::error_code ignored;
  if (socket_.is_open())
    handle_ = socket_.release(ignored);
  return handle_;
}

void transport::discard_unsent() {
  const linger at_once{1, 0};
  ::setsockopt(handle_, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
}

void transport::close() {
  if (handle_ < 0)
    return;
  if (answering())
    late_->abandon(std::move(tls_));
  if (tls_ && SSL_is_init_finished(tls_.get())) {
    clear_tls_errors();
    // A ticket may have arrived behind the response.
    const auto& resumption = state_of(tls_.get()).resumption;
    if (char next = 0; resumption && !resumption->stored_any()
                       && SSL_version(tls_.get()) >= TLS1_3_VERSION)
      SSL_peek(tls_.get(), &next, 1);
    SSL_shutdown(tls_.get());
    if (late_)
      late_->flush();
  }
  tls_.reset();
  late_.reset();
  boost::system::error_code ignored;
  if (socket_.is_open())
    socket_.close(ignored);
  else
    ::close(handle_);
  handle_ = -1;
}

} // namespace postrider::net::client
