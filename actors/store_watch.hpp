#pragma once

#include "actors/connections/connection_report.hpp"
#include "actors/counters.hpp"
#include "actors/keeper.hpp"
#include "actors/log.hpp"

#include <caf/result.hpp>

#include <chrono>
#include <exception>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace postrider::actors {

/// Calls of one store actor into the store: the one place where its exceptions
/// become replies, and where its dealings with the database are recorded.
class store_watch {
public:
  store_watch() = default;
  store_watch(std::string_view who, log_sink log, counters_ptr counters)
      : who_{who},
        log_{std::move(log)},
        counters_{std::move(counters)},
        connection_{std::make_unique<connection_report>(who, counters_)} {}
  store_watch(store_watch&&) = default;
  store_watch& operator=(store_watch&&) = default;
  ~store_watch() {
    if (counters_ && failing_)
      meters().failing.clear(who_);
  }

  template <class T, class Call>
  caf::result<T> run(store_query what, Call call) {
    try {
      return timed(what, std::move(call));
    } catch (const store::error& fault) {
      return to_message(fault);
    } catch (const std::exception& fault) {
      log_(level::error, who_, fault.what());
      return caf::make_error(caf::sec::bad_function_call,
                             std::string{fault.what()});
    }
  }

  /// The same, but for a caller that sees to the exceptions itself.
  template <class Call>
  auto timed(store_query what, Call call) {
    connection_->check_backoff();
    const stopwatch running{meters().duration[static_cast<std::size_t>(what)]};
    try {
      if constexpr (std::is_void_v<decltype(call())>) {
        call();
        mend();
      } else {
        auto out = call();
        mend();
        return out;
      }
    } catch (const store::error& fault) {
      record(what, fault);
      throw;
    }
  }

  /// Counts an error, and logs its cause unless it is an outage, which the
  /// prober reports for the whole node.
  void record(store_query what, const store::error& fault) {
    meters().errors[static_cast<std::size_t>(fault.what_class())].add();
    connection_->failed(fault);
    if (fault.is_out_of_resources() && is_write(what))
      meters().writes.refused(fault.what(), std::chrono::steady_clock::now());
    if (fault.is_outage())
      return;
    if (fault.is_expected_conflict() && fault.sqlstate().empty())
      return;
    std::string cause = fault.what();
    if (!fault.sqlstate().empty())
      cause += " (SQLSTATE " + std::string{fault.sqlstate()} + ")";
    const bool rejected = fault.what_kind() != store::error::kind::transient;
    if (rejected)
      meters().rejected.add();
    if (is_queue_read(what) || (rejected && what == store_query::lease)) {
      meters().failing.set(who_, cause);
      failing_ = true;
    }
    log_cause(rejected ? level::error : level::warn, std::move(cause));
  }

private:
  struct stopwatch {
    explicit stopwatch(quick_times& where) : to{where} {}
    ~stopwatch() { to.observe(std::chrono::steady_clock::now() - from); }
    stopwatch(const stopwatch&) = delete;
    stopwatch& operator=(const stopwatch&) = delete;

    quick_times& to;
    std::chrono::steady_clock::time_point from =
        std::chrono::steady_clock::now();
  };

  store_meters& meters() { return counters_->meters.store; }

  static bool is_queue_read(store_query what) {
    return what == store_query::claim || what == store_query::peek
           || what == store_query::content;
  }

  static bool is_write(store_query what) {
    return what == store_query::insert || what == store_query::finish
           || what == store_query::lease || what == store_query::health;
  }

  /// Repeats the same cause at most once a minute.
  void log_cause(level how, std::string cause) {
    const auto now = std::chrono::steady_clock::now();
    if (cause == logged_ && now < logged_at_ + std::chrono::minutes{1})
      return;
    log_(how, who_, "database operation failed: " + cause);
    logged_ = std::move(cause);
    logged_at_ = now;
  }

  void mend() {
    connection_->succeeded();
    if (std::exchange(failing_, false))
      meters().failing.clear(who_);
  }

  std::string_view who_;
  log_sink log_;
  counters_ptr counters_;
  std::unique_ptr<connection_report> connection_;
  bool failing_ = false;
  std::string logged_;
  std::chrono::steady_clock::time_point logged_at_;
};

} // namespace postrider::actors
