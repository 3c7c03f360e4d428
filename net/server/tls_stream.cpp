#include "net/server/tls_stream.hpp"

#include <boost/asio/post.hpp>
#include <openssl/err.h>
#include <openssl/ssl.h>

#include <utility>

namespace postrider::net::server {

namespace asio = boost::asio;

tls_stream::tls_stream(asio::ip::tcp::socket& socket, const server_tls& context)
    : socket_{socket},
      ssl_{SSL_new(context.get()), SSL_free},
      failed_{!ssl_ || SSL_set_fd(ssl_.get(), socket.native_handle()) != 1} {}

void tls_stream::handshake(completion done) {
  run([this](std::size_t&) { return SSL_accept(ssl_.get()); }, std::move(done));
}

void tls_stream::read_some(asio::mutable_buffer into, completion done) {
  run(
      [this, into](std::size_t& count) {
        return SSL_read_ex(ssl_.get(), into.data(), into.size(), &count);
      },
      std::move(done));
}

void tls_stream::write(std::string bytes, completion done) {
  run(
      [this, bytes = std::move(bytes)](std::size_t& count) {
        return SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &count);
      },
      std::move(done));
}

bool tls_stream::try_write(std::string_view bytes) {
  std::size_t count = 0;
  failed_ =
      failed_
      || SSL_write_ex(ssl_.get(), bytes.data(), bytes.size(), &count) != 1;
  return !failed_;
}

void tls_stream::shutdown() {
  if (!failed_ && SSL_is_init_finished(ssl_.get())
      && (SSL_get_shutdown(ssl_.get()) & SSL_SENT_SHUTDOWN) == 0)
    SSL_shutdown(ssl_.get());
}

void tls_stream::run(std::function<int(std::size_t&)> step, completion done) {
  std::size_t count = 0;
  int status = SSL_ERROR_SSL;
  // After a close, OpenSSL's descriptor may belong to another connection.
  if (!failed_ && socket_.is_open()) {
    ERR_clear_error();
    status = SSL_get_error(ssl_.get(), step(count));
  }
  if (status == SSL_ERROR_WANT_READ || status == SSL_ERROR_WANT_WRITE)
    return socket_.async_wait(
        status == SSL_ERROR_WANT_READ ? asio::socket_base::wait_read
                                      : asio::socket_base::wait_write,
        [this, step = std::move(step),
         done = std::move(done)](boost::system::error_code error) mutable {
          if (error)
            return done(error, 0);
          run(std::move(step), std::move(done));
        });
  failed_ = status != SSL_ERROR_NONE && status != SSL_ERROR_ZERO_RETURN;
  boost::system::error_code error;
  if (status != SSL_ERROR_NONE)
    error = asio::error::connection_aborted;
  asio::post(socket_.get_executor(),
             [done = std::move(done), error, count] { done(error, count); });
}

} // namespace postrider::net::server
