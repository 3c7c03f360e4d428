#pragma once

#include <atomic>
#include <thread>

namespace postrider::testing {

/// A TCP proxy before a Citus worker that can hold back one `COMMIT PREPARED`.
/// The other servers have committed by then.
class commit_delay {
public:
  explicit commit_delay(int worker_port);
  ~commit_delay();
  commit_delay(const commit_delay&) = delete;
  commit_delay& operator=(const commit_delay&) = delete;

  int port() const { return port_; }

  /// Holds the next commit of a transaction that the coordinator began.
  void hold_next() { armed_ = true; }
  bool holding() const { return holding_; }
  void release() { holding_ = false; }

private:
  void accept_all();
  void forward(int client);

  int worker_port_;
  int listener_ = -1;
  int port_ = 0;
  std::atomic<bool> armed_{false};
  std::atomic<bool> holding_{false};
  std::atomic<bool> stopping_{false};
  std::thread acceptor_;
};

} // namespace postrider::testing
