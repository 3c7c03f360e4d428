#pragma once

#include <cstdint>
#include <filesystem>
#include <string>

#include <sys/types.h>

namespace postrider::testing {

/// A port of 127.0.0.1 without a listener, reserved until the process ends.
std::uint16_t free_port();
/// An HTTP URL on such a port: connections to it are refused.
std::string unused_url(const std::string& path = "/");

/// Debian's tinyproxy on a port of 127.0.0.1.
class proxy_process {
public:
  /// `more` is further lines of its configuration.
  explicit proxy_process(std::uint16_t port = free_port(),
                         const std::string& more = "");
  ~proxy_process();
  proxy_process(const proxy_process&) = delete;
  proxy_process& operator=(const proxy_process&) = delete;

  /// Its package is installed.
  static bool there();

  std::string url() const;
  /// What it was asked for, among other things.
  std::string log() const;

private:
  std::uint16_t port_;
  std::filesystem::path folder_;
  pid_t pid_ = -1;
};

} // namespace postrider::testing
