#pragma once

#include "net/client/exchange.hpp"
#include "net/client/pooled_connection.hpp"
#include "net/client/response_reader.hpp"

#include <memory>
#include <optional>

namespace postrider::net::client {

/// An HTTP/1.1 connection, with at most one request. It is told of its socket
/// (`readiness`), also when idle: whatever comes unasked ends it. Lives on the
/// loop's thread.
class connection final : public pooled_connection {
public:
  using pooled_connection::pooled_connection;

  void start(exchange_ptr work);
  /// The peer has neither sent nor ended anything since the last response, as
  /// far as it was told of. TLS may hold back what was read already.
  bool still_quiet() {
    return !link_.secured() || link_.drained() || nothing_to_read();
  }
  void ready(bool ended) override;
  bool idle() const override { return work_ == nullptr; }
  void tick(steady::time_point now) override;
  void cancel() override;

private:
  bool nothing_to_read();
  void give_up_soon();
  void push();
  void yield();
  void pull();
  void take(std::string_view bytes);
  void broken();
  bool owes_body() const;
  void extend_grace();
  attempt_result take_result();
  void complete();
  void time_out();
  void give_up(attempt_error error, std::string detail = {});
  bool written() const { return head_left_.empty() && body_left_.empty(); }

  steady::time_point body_deadline_ = steady::time_point::max();
  exchange_ptr work_;
  std::string head_;
  std::string_view head_left_;
  std::string_view body_left_;
  std::optional<response_reader> reader_;
  bool reused_ = false;
  bool write_broken_ = false;
  bool yielded_ = false; ///< `ready` is posted, to write more
  bool ended_ = false; ///< the peer sends no more
};
using connection_ptr = std::shared_ptr<connection>;

} // namespace postrider::net::client
