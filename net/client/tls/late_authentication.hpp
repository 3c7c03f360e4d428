#pragma once

#include "core/limits/tenant_workers.hpp"
#include "net/client/tls/tls.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

struct bio_st;

namespace postrider::net::client {

/// Answers the certificate requests that a TLS 1.3 server sends after the
/// handshake (RFC 8446, 4.6.2), for one connection. Lives on the loop's thread.
///
/// Our key decides what an answer costs, so it is computed on the tenants'
/// workers. A request can also arrive while a record is half written, which
/// OpenSSL cannot handle. So all output passes through this class, which keeps
/// what the socket does not take: at most one record and the answers.
class late_authentication
    : public std::enable_shared_from_this<late_authentication> {
public:
  late_authentication(boost::asio::io_context::executor_type loop,
                      tenant_workers& workers, std::string tenant, int socket)
      : loop_{std::move(loop)},
        workers_{workers},
        tenant_{std::move(tenant)},
        socket_{socket} {}

  /// Takes over the output of `tls`, which must be freed first or be given to
  /// `abandon`. False when out of memory.
  bool attach(ssl_st* tls);
  /// `resume` is called on the loop after each answer, also one that failed.
  void on_answered(std::function<void()> resume) {
    resume_ = std::move(resume);
  }

  /// After a call on `tls` has ended with `SSL_ERROR_WANT_X509_LOOKUP`.
  void answer(ssl_st* tls);
  /// While this holds, only a worker may use the `SSL`.
  bool answering() const { return answering_; }
  /// Why an answer failed; the connection is then unusable.
  const std::optional<tls_fault>& fault() const { return fault_; }
  /// While `answering`: frees `tls` once the worker is done, and sends nothing
  /// more, so the socket can be closed at once.
  void abandon(ssl_ptr tls);

  enum class output { sent, blocked, broken };
  /// Sends what is kept. Not while `answering`.
  output flush();

private:
  static int write_output(bio_st* from, const char* bytes, int size) noexcept;
  void answered(std::optional<tls_fault> fault);

  boost::asio::io_context::executor_type loop_;
  tenant_workers& workers_;
  std::string tenant_;
  int socket_;
  std::function<void()> resume_;
  std::string unsent_;
  std::optional<tls_fault> fault_;
  tenant_workers::rank rank_ = 0;
  bool answering_ = false;
  ssl_ptr abandoned_;
};

} // namespace postrider::net::client
