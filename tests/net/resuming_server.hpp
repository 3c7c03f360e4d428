#pragma once

#include "tests/support/certificates.hpp"
#include "tests/support/receiver_socket.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <atomic>
#include <csignal>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <vector>

namespace postrider::testing {

/// An OpenSSL server on loopback that responds 200 to one request per
/// connection. The body says whether the handshake was `full` or `resumed`, and
/// adds `+certificate` if the client was authenticated.
class resuming_server {
public:
  enum class on_session : std::uint8_t { accept, alert, hang };
  struct options {
    int version = TLS1_3_VERSION;
    on_session when_offered = on_session::accept;
    bool abrupt = false;       ///< ends connections without close_notify
    bool late_ticket = false;  ///< sends it behind the response
    std::string ticket_keys{}; ///< 80 bytes; empty: random
    std::string address = "127.0.0.1";
    std::uint16_t port = 0;
    std::function<void(SSL_CTX*)> configure = {};
    /// How many requests first get a ticket and 204 on the same connection.
    int kept_alive = 0;
    /// Replaces everything after the handshake.
    std::function<void(SSL*)> converse = {};
  };

  resuming_server(const certificate_files& files, options how)
      : how_{std::move(how)},
        listener_{listen_on(how_.address, how_.port, 256)} {
    auto* context = context_.get();
    SSL_CTX_set_max_proto_version(context, how_.version);
    SSL_CTX_use_certificate_chain_file(context, files.certificate.c_str());
    SSL_CTX_use_PrivateKey_file(context, files.key.c_str(), SSL_FILETYPE_PEM);
    const unsigned char id = 1;
    SSL_CTX_set_session_id_context(context, &id, 1);
    SSL_CTX_set_client_hello_cb(context, on_hello, this);
    if (how_.late_ticket)
      SSL_CTX_set_num_tickets(context, 0);
    if (!how_.ticket_keys.empty())
      use_ticket_keys(how_.ticket_keys);
    if (how_.configure)
      how_.configure(context);
    acceptor_ = std::thread{[this] { accept_all(); }};
  }
  ~resuming_server() {
    shutdown(listener_, SHUT_RDWR);
    acceptor_.join();
    close(listener_);
  }
  resuming_server(const resuming_server&) = delete;
  resuming_server& operator=(const resuming_server&) = delete;

  std::uint16_t port() const { return port_of(listener_); }
  std::string url() const {
    return "https://" + how_.address + ":" + std::to_string(port()) + "/";
  }
  void use_ticket_keys(std::string keys) {
    SSL_CTX_set_tlsext_ticket_keys(context_.get(), keys.data(), 80);
  }

  std::atomic<int> offers{0}; ///< hellos with a ticket
  std::atomic<int> early_data{0};
  std::atomic<int> requests{0};

private:
  static int on_hello(SSL* tls, int* alert, void* argument) {
    auto& self = *static_cast<resuming_server*>(argument);
    const unsigned char* bytes = nullptr;
    std::size_t size = 0;
    const auto has = [&](unsigned extension) {
      return SSL_client_hello_get0_ext(tls, extension, &bytes, &size) == 1;
    };
    self.early_data += has(TLSEXT_TYPE_early_data) ? 1 : 0;
    if (!has(TLSEXT_TYPE_psk) && !(has(TLSEXT_TYPE_session_ticket) && size > 0))
      return SSL_CLIENT_HELLO_SUCCESS;
    ++self.offers;
    if (self.how_.when_offered == on_session::accept)
      return SSL_CLIENT_HELLO_SUCCESS;
    if (char byte = 0; self.how_.when_offered == on_session::hang)
      while (recv(SSL_get_fd(tls), &byte, 1, 0) > 0) {
      }
    *alert = SSL_AD_INTERNAL_ERROR;
    return SSL_CLIENT_HELLO_ERROR;
  }

  void accept_all() {
    sigset_t all;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, nullptr); // SIGPIPE
    std::vector<std::thread> threads;
    for (int socket = 0; (socket = accept(listener_, nullptr, nullptr)) >= 0;)
      threads.emplace_back([this, socket] {
        serve(socket);
        close(socket);
      });
    for (auto& each : threads)
      each.join();
  }

  void serve(int socket) {
    const timeval patience{20, 0};
    setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    const int on = 1;
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    const std::unique_ptr<SSL, decltype(&SSL_free)> owner{
        SSL_new(context_.get()), SSL_free};
    auto* tls = owner.get();
    SSL_set_fd(tls, socket);
    std::array<char, 4096> request{};
    const auto reads_request = [&] {
      return SSL_read(tls, request.data(), request.size()) > 0;
    };
    if (SSL_accept(tls) != 1)
      return;
    if (how_.converse)
      return how_.converse(tls);
    if (!reads_request())
      return;
    for (int left = how_.kept_alive; left > 0; --left) {
      const std::string_view kept = "HTTP/1.1 204 No Content\r\n\r\n";
      SSL_new_session_ticket(tls);
      SSL_write(tls, kept.data(), static_cast<int>(kept.size()));
      if (!reads_request())
        return;
    }
    ++requests;
    std::string body = SSL_session_reused(tls) == 1 ? "resumed" : "full";
    body += SSL_get0_peer_certificate(tls) ? "+certificate" : "";
    // Without a length, the client reads until the connection ends.
    const auto response =
        "HTTP/1.1 200 OK\r\nconnection: close\r\n"
        + (how_.abrupt
               ? ""
               : "content-length: " + std::to_string(body.size()) + "\r\n")
        + "\r\n" + body;
    // Collected, so that all of it arrives at once.
    auto* output = BIO_new(BIO_s_mem());
    SSL_set0_wbio(tls, output);
    SSL_write(tls, response.data(), static_cast<int>(response.size()));
    if (how_.late_ticket && SSL_new_session_ticket(tls) == 1)
      SSL_do_handshake(tls);
    if (!how_.abrupt)
      SSL_shutdown(tls);
    const int size = BIO_read(output, request.data(), request.size());
    send(socket, request.data(), static_cast<std::size_t>(size), MSG_NOSIGNAL);
  }

  options how_;
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context_{
      SSL_CTX_new(TLS_server_method()), SSL_CTX_free};
  int listener_;
  std::thread acceptor_;
};

} // namespace postrider::testing
