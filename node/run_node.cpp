#include "node/node.hpp"
#include "node/notifier.hpp"
#include "node/process/descriptor_limit.hpp"
#include "node/process/own_memory.hpp"
#include "node/process/stop_signals.hpp"
#include "node/reload/reload_signal.hpp"
#include "node/watchdog.hpp"

#include <unistd.h>

#include <atomic>
#include <chrono>
#include <cstdlib>
#include <thread>
#include <utility>

namespace postrider::app {

int run_node(config::reading started, std::function<config::reading()> again) {
  using namespace std::chrono_literals;
  disable_core_dumps();
  raise_descriptor_limit();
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
