#include "node/node.hpp"
#include "node/notifier.hpp"
#include "node/process/stop_signals.hpp"
#include "node/reload/reload_signal.hpp"
#include "node/watchdog.hpp"

#include <sys/resource.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <thread>
#include <utility>

namespace postrider::app {

namespace {

/// A dump would hold every secret of the process. Whoever needs one raises the
/// soft limit again: prlimit --core=unlimited --pid …
void forgo_core_dumps() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_CORE, &limit) != 0 || limit.rlim_cur == 0)
    return;
  limit.rlim_cur = 0;
  ::setrlimit(RLIMIT_CORE, &limit);
}

} // namespace

int run_node(config::reading started, std::function<config::reading()> again) {
  using namespace std::chrono_literals;
  forgo_core_dumps();
  stop_signals signals;
  const reload_signal hangup;
  node running{std::move(started), std::move(again), STDOUT_FILENO};
  running.start();
  if (const auto code = running.fatal())
    return code;
  notifier manager;
  watchdog dog{manager, [&] { return running.moved(); }};
  manager.ready();
  while (!signals.wait_for(200ms)) {
    if (const auto code = running.fatal())
      return code;
    if (hangup.came()) {
      manager.reloading();
      running.reload();
      manager.ready();
    }
    running.tell_changes();
    running.share_counts();
    manager.status(running.status());
    dog.turn(std::chrono::steady_clock::now());
  }
  manager.stopping();
  // The first signal ends politely, the second at once.
  std::atomic<bool> done{false};
  // The loops stop now, within the shutdown timeout.
  watchdog while_stopping{manager, [] { return true; }};
  std::thread impatience{[&] {
    while (!done) {
      if (signals.wait_for(50ms))
        running.stop_now();
      while_stopping.turn(std::chrono::steady_clock::now());
    }
  }};
  const bool clean = running.stop();
  done = true;
  impatience.join();
  return clean ? 0 : 1;
}

} // namespace postrider::app
