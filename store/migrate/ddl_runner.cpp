#include "store/migrate/ddl_runner.hpp"

#include "store/error.hpp"
#include "store/pg/session_description.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <future>
#include <thread>
#include <utility>
#include <vector>

namespace postrider::store {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;
using std::chrono::steady_clock;

constexpr milliseconds first_lock_wait = 100ms;

// The process id of a prepared transaction is reported as 0.
constexpr const char* blockers_sql = R"(
select coalesce(l.virtualtransaction, ''),
       case pid when 0 then 'a prepared transaction' else {} end
from unnest(pg_blocking_pids({})) as blocker (pid)
left join pg_stat_activity using (pid)
left join (select pid, virtualtransaction from pg_locks
           where virtualxid = virtualtransaction) as l using (pid)
order by xact_start limit 5)";

database for_ddl(const std::string& url, std::chrono::seconds timeout) {
  database where{url};
  where.lock_timeout = timeout;
  // An index build waits for other transactions three times.
  where.statement_timeout = 4 * timeout;
  return where;
}

std::string timeouts_sql(ddl_runner::limit bound, milliseconds lock_wait) {
  if (bound == ddl_runner::limit::none)
    return {};
  if (bound == ddl_runner::limit::lock_waits)
    return fmt::format("set local lock_timeout = {}; ",
                       std::min(lock_wait, 400ms).count());
  return fmt::format(
      "set local lock_timeout = {}; set local statement_timeout = 700; ",
      lock_wait.count());
}

} // namespace

ddl_runner::ddl_runner(const std::string& url, std::chrono::seconds timeout,
                       std::function<void(const std::string&)> report)
    : timeout_{timeout},
      report_{std::move(report)},
      connection_{for_ddl(url, timeout), "postrider migrate"},
      observer_{std::in_place, url, "postrider migrate"} {}

pqxx::result ddl_runner::run(const std::string& what,
                             const std::string& statement, limit bound) {
  const auto deadline = steady_clock::now() + timeout_;
  // Longer waits get past producers whose transactions overlap.
  for (auto wait = first_lock_wait;; wait = std::min(wait * 2, 650ms)) {
    const auto started = steady_clock::now();
    try {
      auto result = try_once(what, timeouts_sql(bound, wait) + statement);
      // Lets delayed producers commit before the next change can delay them.
      if (bound == limit::total_time
          && steady_clock::now() - started > first_lock_wait)
        std::this_thread::sleep_for(1s);
      return result;
    } catch (const error& fault) {
      const bool retryable = fault.what_kind() == error::kind::transient
                             && fault.what_remedy() != remedy::reconnect
                             && !fault.is_outage();
      const auto message =
          retryable && !blockers_.empty()
              ? fmt::format("{} is blocked by {}", what, describe_blockers())
              : fmt::format("{}: {}", what, fault.what());
      if (!retryable || bound == limit::none || steady_clock::now() > deadline)
        throw error{fault.what_kind(), message, fault.what_class(),
                    fault.what_remedy(), fault.sqlstate()};
      report_(message + "; will retry");
    }
    std::this_thread::sleep_for(5 * wait);
    while (steady_clock::now() < deadline && blockers_remain())
      std::this_thread::sleep_for(250ms);
  }
}

pqxx::result ddl_runner::try_once(const std::string& what,
                                  const std::string& sql) {
  blockers_.clear();
  const int backend =
      connection_.execute("select pg_backend_pid()")[0][0].as<int>();
  auto result =
      std::async(std::launch::async, [&] { return connection_.execute(sql); });
  const auto slow_after = steady_clock::now() + 1s;
  std::string reported;
  for (auto interval = 40ms;
       result.wait_for(interval) != std::future_status::ready;) {
    find_blockers(backend);
    if (steady_clock::now() < slow_after)
      continue;
    interval = 500ms;
    if (!blockers_.empty() && reported != blockers_.begin()->first) {
      reported = blockers_.begin()->first;
      report_(fmt::format("{} is waiting for {}", what, describe_blockers()));
    }
  }
  return result.get();
}

void ddl_runner::find_blockers(int backend) {
  if (!observer_)
    return;
  try {
    const auto rows = observer_->execute(
        fmt::format(fmt::runtime(blockers_sql), session_description, backend));
    if (!rows.empty())
      blockers_.clear();
    for (const auto& row : rows)
      blockers_.emplace(row[0].c_str(), row[1].c_str());
  } catch (const error& fault) {
    observer_.reset();
    report_(fmt::format("cannot look up blocking sessions: {}", fault.what()));
  }
}

bool ddl_runner::blockers_remain() {
  std::vector<std::string> transactions;
  transactions.reserve(blockers_.size());
  for (const auto& [transaction, description] : blockers_)
    transactions.push_back(transaction);
  return connection_.run([&](transaction& work) {
    return !work.exec_params("select from pg_locks where virtualtransaction = "
                             "any ($1::text[]) limit 1",
                             text_array(transactions))
                .empty();
  });
}

std::string ddl_runner::describe_blockers() const {
  std::string out;
  for (const auto& [transaction, description] : blockers_)
    out += (out.empty() ? "" : ", ") + description;
  return out;
}

} // namespace postrider::store
