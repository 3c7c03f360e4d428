#include "tests/support/http2_server.hpp"

#include "core/ascii.hpp"
#include "tests/support/certificates.hpp"

#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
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

int select_first_offer(SSL*, const unsigned char** chosen, unsigned char* size,
                       const unsigned char* offered, unsigned, void* http1) {
  using enum http2_server::http1_offer;
  *size = offered[0];
  *chosen = offered + 1;
  const auto how = *static_cast<http2_server::http1_offer*>(http1);
  if (how == selected || std::string(*chosen, *chosen + *size) == "h2")
    return SSL_TLSEXT_ERR_OK;
  return how == ignored ? SSL_TLSEXT_ERR_NOACK : SSL_TLSEXT_ERR_ALERT_FATAL;
}

bool is_whole_request(const std::string& bytes) {
  constexpr std::string_view field = "content-length: ";
  const auto head = bytes.find("\r\n\r\n");
  if (head == std::string::npos)
    return false;
  auto fields = bytes.substr(0, head);
  std::ranges::transform(fields, fields.begin(), ascii_lower);
  const auto length = fields.substr(fields.find(field) + field.size(), 10);
  return bytes.size() == head + 4 + std::stoul(length);
}

} // namespace

http2_server::http2_server(behaviour how, http1_offer http1)
    : how_{std::move(how)},
      http1_{http1},
      tls_{SSL_CTX_new(TLS_server_method())},
      listener_{listen_on("127.0.0.1", 0, 1024)} {
  const auto& files = shared_identity().files;
  SSL_CTX_use_certificate_chain_file(tls_, files.certificate.c_str());
  SSL_CTX_use_PrivateKey_file(tls_, files.key.c_str(), SSL_FILETYPE_PEM);
  SSL_CTX_set_alpn_select_cb(tls_, select_first_offer, &http1_);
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

void http2_server::serve_http1(receiver_socket& socket) {
  std::string request;
  for (std::size_t had = 0; socket.read_some(request); had = request.size()) {
    http1_bytes_ += request.size() - had;
    if (is_whole_request(request)) {
      {
        const std::lock_guard lock{head_mutex_};
        last_http1_head_ = request.substr(0, request.find("\r\n\r\n"));
      }
      request.clear();
      socket.write_all("HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n");
    }
  }
}

std::string http2_server::last_http1_head() const {
  const std::lock_guard lock{head_mutex_};
  return last_http1_head_;
}

} // namespace postrider::testing
