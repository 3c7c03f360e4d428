#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace postrider::app {

/// The path of `rabbitmq-server` in `folder`. If that is empty, it searches the
/// build tree's tools, Debian's folder and PATH. Throws `std::runtime_error`
/// that says what to install.
std::filesystem::path find_rabbitmq(const std::string& folder);

/// Checks `named`. If that is empty, it searches PATH, Debian's folder and the
/// build tree's tools. Throws `std::runtime_error` that says what to install.
std::filesystem::path find_nginx(const std::string& named);

/// Distinct ports for a server that cannot choose its own.
std::vector<std::uint16_t> free_loopback_ports(std::size_t count);

struct peer_programs {
  std::filesystem::path node;
  std::filesystem::path script;
  std::string
      problem; ///< why the peer cannot run, and the fix; empty if it can
};

/// `folder` is `bench/peers`; if empty, that of the build tree's repository.
peer_programs find_peers(const std::string& folder);

/// Searches PATH; empty if there is no such program.
std::filesystem::path find_on_path(const std::string& name);

} // namespace postrider::app
