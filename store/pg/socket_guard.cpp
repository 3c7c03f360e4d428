#include "store/pg/socket_guard.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <utility>

namespace postrider::store {

socket_guard::socket_guard()
    : thread_{[this](const std::stop_token& stopped) { run(stopped); }} {}

socket_guard::~socket_guard() {
  thread_.request_stop();
  thread_.join();
  watch(-1);
}

void socket_guard::watch(int socket) {
  const int copy = socket < 0 ? -1 : ::fcntl(socket, F_DUPFD_CLOEXEC, 0);
  const std::lock_guard lock{mutex_};
  if (socket_ >= 0)
    ::close(socket_);
  socket_ = copy;
  // One that is made when the time is up already gets none.
  if (struck_)
    strike();
}

void socket_guard::begin(std::chrono::milliseconds within) {
  {
    const std::lock_guard lock{mutex_};
    until_ = std::chrono::steady_clock::now() + within;
    latest_ = until_;
    struck_ = false;
    if (wakes_at_ && *wakes_at_ <= *until_)
      return;
  }
  changed_.notify_one();
}

bool socket_guard::end() {
  const std::lock_guard lock{mutex_};
  until_.reset();
  return std::exchange(struck_, false);
}

void socket_guard::run(const std::stop_token& stopped) {
  std::unique_lock lock{mutex_};
  while (!stopped.stop_requested()) {
    if (!latest_) {
      changed_.wait(lock, stopped, [this] { return latest_.has_value(); });
      continue;
    }
    // It sleeps until that time even if the call has ended, so that the calls
    // that begin meanwhile need not wake it.
    const auto until = *std::exchange(latest_, std::nullopt);
    wakes_at_ = until;
    changed_.wait_until(lock, stopped, until,
                        [&] { return latest_ && *latest_ < until; });
    wakes_at_.reset();
    if (until_ && std::chrono::steady_clock::now() >= *until_) {
      struck_ = true;
      strike();
    }
  }
}

void socket_guard::strike() {
  if (socket_ >= 0)
    ::shutdown(socket_, SHUT_RDWR);
}

} // namespace postrider::store
