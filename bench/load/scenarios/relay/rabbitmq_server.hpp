#pragma once

#include "bench/load/bench_stage.hpp"
#include "node/process/child.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace postrider::app {

/// A private RabbitMQ on loopback, with its own Erlang port mapper and its
/// files in the stage's folder. Both processes are killed with this object.
class rabbitmq_server {
public:
  static constexpr const char* user = "bench";

  /// Waits until it accepts connections. Throws `std::runtime_error` with the
  /// end of its log, or `interrupted`.
  rabbitmq_server(const std::filesystem::path& program, bench_stage& stage);

  pid_t pid() const noexcept { return server_->pid(); }
  std::uint16_t port() const noexcept { return port_; }
  const std::string& password() const noexcept { return password_; }

private:
  std::uint16_t port_ = 0;
  std::string password_;
  std::optional<child> port_mapper_;
  std::optional<child> server_;
};

} // namespace postrider::app
