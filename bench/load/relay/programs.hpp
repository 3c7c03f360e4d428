#pragma once

#include <filesystem>
#include <string>

namespace postrider::app {

/// The path of `rabbitmq-server` in `folder`. If that is empty, it searches the
/// build tree's tools, Debian's folder and PATH. Throws `std::runtime_error`
/// that says what to install.
std::filesystem::path find_rabbitmq(const std::string& folder);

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
