#include "tests/support/http2_server.hpp"

#include "tests/support/certificates.hpp"

#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <csignal>

namespace postrider::testing {

namespace {

struct server_identity {
  certificates authority;
  certificate_files files = authority.issue({.names = {"IP:127.0.0.1"}});
};

const server_identity& shared_identity() {
  static const server_identity made;
  return made;
}

void serve_http1(receiver_socket& socket) {
  for (std::string request; socket.read_some(request);)
    if (request.find("\r\n\r\n") + 6 == request.size()) {
      request.clear();
      socket.write_all("HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n");
    }
}

} // namespace

http2_server::http2_server(behaviour how)
    : how_{std::move(how)},
      tls_{SSL_CTX_new(TLS_server_method())},
      listener_{listen_on("127.0.0.1", 0, 1024)} {
  const auto& files = shared_identity().files;
  SSL_CTX_use_certificate_chain_file(tls_, files.certificate.c_str());
  SSL_CTX_use_PrivateKey_file(tls_, files.key.c_str(), SSL_FILETYPE_PEM);
  prefer_http2(tls_);
  acceptor_ = std::thread{[this] { accept_all(); }};
}

http2_server::~http2_server() {
  shutdown(listener_, SHUT_RDWR);
  acceptor_.join();
  for (auto& each : sockets_)
    each.interrupt();
  for (auto& each : threads_)
    each.join();
  for (auto& each : sockets_)
    each.reset(); // a TLS shutdown would raise SIGPIPE on this thread
  close(listener_);
  SSL_CTX_free(tls_);
}

std::string http2_server::ca_file() {
  return shared_identity().authority.ca_file();
}

std::string http2_server::url() const {
  return "https://127.0.0.1:" + std::to_string(port_of(listener_)) + "/in?a=b";
}

void http2_server::accept_all() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, nullptr);
  for (int fd = 0;
       (fd = accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC)) >= 0;) {
    ++accepted_;
    threads_.emplace_back([this, fd, &socket = sockets_.emplace_back(fd)] {
      serve(socket);
      shutdown(fd, SHUT_WR);
    });
  }
}

void http2_server::serve(receiver_socket& socket) {
  if (!socket.accept_tls(tls_))
    return;
  if (!socket.negotiated_http2())
    return serve_http1(socket);
  http2_peer peer{socket};
  if (peer.wait_for_preface())
    how_(peer, connections_++);
}

} // namespace postrider::testing
