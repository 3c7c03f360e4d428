#include "node/throttle_reporter.hpp"

#include "core/limits/throttle_advice.hpp"
#include "store/catalog/tenants/throttles.hpp"
#include "store/pg/session.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <condition_variable>
#include <iterator>
#include <tuple>
#include <utility>

namespace postrider::app {

namespace {

constexpr std::string_view throttle_component = "throttle";

/// Short timeouts, because shutdown waits for a statement.
store::database throttle_database(store::database out) {
  out.statement_timeout = std::chrono::seconds{2};
  out.lock_timeout = std::chrono::seconds{1};
  out.stateless = true;
  return out;
}

bool entry_precedes(const throttle_board::entry& a,
                    const throttle_board::entry& b) {
  return std::tie(a.tenant, a.resource, a.first)
         < std::tie(b.tenant, b.resource, b.first);
}

} // namespace

throttle_reporter::throttle_reporter(throttle_board& board,
                                     store::database where,
                                     std::function<std::optional<uuid>()> node,
                                     actors::log_sink log)
    : board_{board},
      link_{std::make_unique<store::session>(
          throttle_database(std::move(where)), "postrider throttles")},
      node_{std::move(node)},
      log_{std::move(log)} {}

throttle_reporter::~throttle_reporter() = default;

void throttle_reporter::start() {
  thread_ = std::jthread{[this](const std::stop_token& stop) {
    std::mutex mutex;
    std::unique_lock lock{mutex};
    std::condition_variable_any alarm;
    while (!alarm.wait_for(lock, stop, std::chrono::seconds{1},
                           [&] { return stop.stop_requested(); }))
      report(std::chrono::steady_clock::now());
  }};
}

void throttle_reporter::stop() {
  thread_ = {};
}

void throttle_reporter::report(throttle_board::time_point now) {
  auto fresh = board_.current(now);
  entries started;
  std::ranges::set_difference(fresh, current_, std::back_inserter(started),
                              entry_precedes);
  unsaved_ = unsaved_ || !started.empty() || fresh.size() != current_.size();
  current_ = std::move(fresh);
  log_started(started);
  if (now >= save_at_ && (unsaved_ || !current_.empty()))
    save(now);
}

void throttle_reporter::log_started(const entries& started) const {
  for (std::size_t i = 0; i < std::min(started.size(), max_lines); ++i) {
    const auto& entry = started[i];
    log_(actors::level::info, throttle_component,
         fmt::format("tenant {} is over its share of {}. {}", entry.tenant,
                     postrider::to_string(entry.resource),
                     advice_for(entry.resource).cause));
  }
  if (started.size() > max_lines)
    log_(actors::level::info, throttle_component,
         fmt::format("{} more are over their share; see postrider tenants "
                     "throttled",
                     started.size() - max_lines));
}

void throttle_reporter::save(throttle_board::time_point now) {
  const auto node = node_();
  if (!node || (!unsaved_ && node == saved_as_))
    return;
  const auto began = std::chrono::steady_clock::now();
  try {
    if (node != saved_as_)
      store::delete_orphaned_throttles(*link_);
    store::store_throttles(*link_, *node, current_, now);
    saved_as_ = node;
    unsaved_ = failing_ = false;
  } catch (const std::exception& error) {
    unsaved_ = true;
    if (!std::exchange(failing_, true))
      log_(actors::level::warn, throttle_component,
           std::string{"the list of throttled tenants is out of date: "}
               + error.what());
  }
  // Dead rows slow it down under an old snapshot: it gets 5 % of the time.
  const auto took = std::chrono::steady_clock::now() - began;
  save_at_ =
      now
      + std::min<std::chrono::nanoseconds>(20 * took, std::chrono::seconds{30});
}

} // namespace postrider::app
