#pragma once

#include "bench/load/receiver/loopback_socket.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <thread>

namespace postrider::app {

/// The name server of the `wrong-dns` receivers, on 127.0.0.1. It also listens
/// at the wrong address, where no connection may arrive.
class model_dns {
public:
  /// The node must be told to block it.
  static constexpr const char* wrong_address = "127.0.0.9";
  /// Takes an endpoint's number, which may be any, on the server's thread.
  using is_wrong_now = std::function<bool(std::size_t endpoint)>;

  static std::string host_name(std::size_t endpoint);

  /// Throws `std::system_error` if it cannot listen.
  model_dns(std::uint16_t receiver_port, is_wrong_now is_wrong);
  ~model_dns();
  model_dns(const model_dns&) = delete;
  model_dns& operator=(const model_dns&) = delete;

  std::uint16_t port() const noexcept { return queries_.port(); }
  /// Counts the connections to the wrong address since the last call.
  std::uint64_t take_wrong_connections() const;

private:
  void answer_query() const;

  is_wrong_now is_wrong_;
  loopback_socket queries_;
  loopback_socket wrong_listener_;
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

} // namespace postrider::app
