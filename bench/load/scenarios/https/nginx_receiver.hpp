#pragma once

#include "bench/load/scenarios/https/access_log.hpp"
#include "bench/load/scenarios/https/nginx_options.hpp"
#include "node/process/child.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <string>

namespace postrider::app {

/// A private nginx on loopback that responds 204 to everything. It is one
/// process with TLS 1.2 and 1.3 and a chain of two certificates; its other
/// settings are the defaults. Throws `std::runtime_error`; use it on the main
/// thread.
class nginx_receiver {
public:
  /// Listens when this returns. It replaces `folder`/nginx. `endpoints` and
  /// `base` are those of `access_log`.
  nginx_receiver(const nginx_options& options,
                 const std::filesystem::path& folder, std::size_t endpoints,
                 std::int64_t base = 0);

  pid_t pid() const noexcept { return process_->pid(); }
  /// The root certificate, for clients to trust.
  std::filesystem::path ca_file() const { return folder_ / "ca.pem"; }
  /// Endpoints are assigned to the addresses round-robin.
  std::string url(nginx_mode mode, std::size_t endpoint) const;
  /// Its requests so far, at most 5 ms late. Throws if nginx has exited.
  access_log& log();

private:
  void write_config() const;
  void check();

  nginx_options options_;
  std::filesystem::path folder_;
  std::map<nginx_mode, std::uint16_t> ports_;
  std::optional<child> process_;
  std::ifstream file_;
  access_log log_;
};

/// Runs an nginx for another program, until standard input ends. Prints its
/// pid, URL and CA file, one per line. For each line of input it prints the
/// numbers of unique, duplicate and HTTP/2 requests. Returns the exit code.
int run_bench_nginx(const nginx_options& options);

} // namespace postrider::app
