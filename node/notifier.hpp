#pragma once

#include <systemd/sd-daemon.h>
#include <unistd.h>

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <optional>
#include <string>

namespace postrider::app {

/// Reports the state of the process to systemd; see sd_notify(3). Without
/// NOTIFY_SOCKET it does nothing. Waits while the manager's socket is full.
class notifier {
public:
  notifier() {
    std::uint64_t micros = 0;
    if (std::getenv("NOTIFY_SOCKET") && sd_watchdog_enabled(0, &micros) > 0)
      watched_ = std::chrono::microseconds{micros};
  }

  void ready() { sd_notifyf(0, "READY=1\nMAINPID=%d", ::getpid()); }
  /// To be followed by `ready`.
  void reloading() {
    const long long now = std::chrono::steady_clock::now().time_since_epoch()
                          / std::chrono::microseconds{1};
    sd_notifyf(0, "RELOADING=1\nMONOTONIC_USEC=%lld", now);
  }
  void stopping() { sd_notify(0, "STOPPING=1"); }
  /// One line for people; sent when it differs from the last one.
  void status(const std::string& text) {
    if (text != said_ && sd_notifyf(0, "STATUS=%s", text.c_str()) >= 0)
      said_ = text;
  }
  void alive() { sd_notify(0, "WATCHDOG=1"); }

  /// Within this time `alive` is awaited; nothing when no one watches.
  std::optional<std::chrono::microseconds> watched() const { return watched_; }

private:
  std::optional<std::chrono::microseconds> watched_;
  std::string said_;
};

} // namespace postrider::app
