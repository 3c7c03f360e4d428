#include "net/client/transport.hpp"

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

bool transport::drained() const {
  return tls_ && state_of(tls_.get()).socket_empty
         && SSL_has_pending(tls_.get()) == 0;
}

transport::outcome transport::read(char* into, std::size_t room) {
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

transport::outcome transport::write(std::string_view head,
                                    std::string_view body) {
  if (tls_) {
    clear_tls_errors();
    allow_another_ticket(state_of(tls_.get()));
    const auto next = head.empty() ? body : head;
    const auto most = std::min<std::size_t>(next.size(), 1 << 20);
    return of_tls(SSL_write(tls_.get(), next.data(), static_cast<int>(most)));
  }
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
  if (tls_ && SSL_is_init_finished(tls_.get())) {
    clear_tls_errors();
    // A ticket may have arrived behind the response.
    const auto& resumption = state_of(tls_.get()).resumption;
    if (char next = 0; resumption && !resumption->stored_any()
                       && SSL_version(tls_.get()) >= TLS1_3_VERSION)
      SSL_peek(tls_.get(), &next, 1);
    SSL_shutdown(tls_.get());
  }
  tls_.reset();
  boost::system::error_code ignored;
  if (socket_.is_open())
    socket_.close(ignored);
  else
    ::close(handle_);
  handle_ = -1;
}

} // namespace postrider::net::client
