#include "store/queue/backlog.hpp"

#include "core/uuid.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/backlog_statements.hpp"
#include "store/queue/reader_statements.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace postrider::store {

namespace {

using std::chrono::microseconds;
using std::chrono::milliseconds;

constexpr std::int64_t counted_exactly = 10'000;
constexpr int forget_after = 10; // looks for the oldest
// Retries may stand before the first queued row; who has many of them gets
// there within a few samples.
constexpr int steps[] = {4, 64, 1'024};
// The partitions that are stored as behind.
constexpr std::size_t most_late = 30;
constexpr milliseconds late_after = std::chrono::seconds{2};
// A retry written now is due after the moment of the last sample, but for
// transactions that took long to commit.
constexpr microseconds commit_margin = std::chrono::minutes{5};

// Nobody needs a sample so much that the server should work long for it.
database briefly(database where) {
  where.statement_timeout = std::chrono::seconds{1};
  return where;
}

std::vector<std::string> sampler_settings() {
  auto out = statements::reader_settings();
  out.emplace_back("set default_transaction_read_only = off");
  return out;
}

} // namespace

class backlog::impl {
public:
  explicit impl(database where)
      : link_{briefly(std::move(where)),
              {"postrider sampler", sampler_settings()}} {}

  backlog_sample take(bool oldest) {
    auto out = look();
    out.oldest_snapshot = oldest_snapshot();
    count_problems(out);
    if (out.held > 0)
      out.oldest_held = oldest_held();
    if (!oldest)
      return out;
    if (samples_++ % forget_after == 0)
      forget();
    out.oldest_queued = std::max(oldest_queued(), overdue_);
    return out;
  }

  void record(milliseconds longest_wait) {
    pg::array deliveries{pg::type::int8};
    pg::array endpoints{pg::type::int8};
    for (const auto& [age, head] : late_) {
      deliveries.int8(head.delivery);
      endpoints.int8(head.endpoint);
    }
    link_.run(
        statements::backlog_record,
        pg::params{}.int8(longest_wait.count()).add(deliveries).add(endpoints));
  }

private:
  struct late_head {
    std::int64_t delivery;
    std::int64_t endpoint;
  };

  void forget() {
    after_.clear();
    due_after_ = 0;
    for (std::int16_t partition = 0; partition < 256; ++partition)
      after_[partition] = 0;
  }

  backlog_sample look() {
    const auto rows =
        link_.run(statements::backlog_summary, pg::params{}.micros(due_after_));
    backlog_sample out;
    const auto open = rows.int8(0, 0);
    const auto estimated = [&](int counted, int total) {
      const auto many = rows.int8(0, counted);
      return many > counted_exactly ? std::max(many, rows.int8(0, total))
                                    : many;
    };
    out.retrying = estimated(1, 2);
    out.held = estimated(7, 8);
    out.degraded = rows.int8(0, 9);
    out.suspended = rows.int8(0, 10);
    out.disabled = rows.int8(0, 11);
    out.paused = rows.int8(0, 12);
    out.queued = std::max<std::int64_t>(0, open - out.retrying - out.held);
    now_ = rows.micros(0, 4);
    const auto known_until = now_ - commit_margin.count();
    due_after_ = std::max<std::int64_t>(0, known_until);
    if (!rows.null(0, 3)) {
      const auto due = rows.micros(0, 3);
      due_after_ = std::min(due_after_, due - 1);
      if (due < now_)
        out.oldest_retrying = as_milliseconds(now_ - due);
    }
    if (!rows.null(0, 14))
      out.oldest_blocked = as_milliseconds(now_ - rows.micros(0, 14));
    overdue_.reset();
    if (!rows.null(0, 15) && rows.micros(0, 15) < now_)
      overdue_ = as_milliseconds(now_ - rows.micros(0, 15));
    out.event_days = rows.null(0, 5) ? 0 : rows.int4(0, 5);
    out.retained_wal = rows.int8(0, 13);
    out.attempt_days = rows.null(0, 6) ? 0 : rows.int4(0, 6);
    return out;
  }

  void count_problems(backlog_sample& into) {
    const auto rows = link_.run(statements::backlog_problems, pg::params{});
    for (int row = 0; row < rows.size(); ++row) {
      into.problem_scan_age = milliseconds{rows.int8(row, 0)};
      if (rows.null(row, 1))
        continue;
      const auto cause = static_cast<std::size_t>(
          parse_condition_cause(rows.bytes(row, 1), rows.bytes(row, 2)));
      into.problems.at(cause) += rows.int8(row, 3);
      into.affected.at(cause) += rows.int8(row, 4);
    }
  }

  milliseconds oldest_snapshot() {
    const auto rows = link_.run(statements::backlog_snapshots, pg::params{});
    const auto previous = std::exchange(snapshots_, {});
    auto oldest = now_;
    for (int row = 0; row < rows.size(); ++row) {
      std::string holder{rows.bytes(row, 0)};
      auto since = rows.null(row, 1) ? now_ : rows.micros(row, 1);
      if (const auto seen = previous.find(holder); seen != previous.end())
        since = std::min(since, seen->second);
      oldest = std::min(oldest, since);
      snapshots_.emplace(std::move(holder), since);
    }
    return as_milliseconds(now_ - oldest);
  }

  std::optional<milliseconds> oldest_held() {
    const auto rows = link_.run(statements::backlog_held, pg::params{});
    if (rows.size() == 0)
      return std::nullopt;
    const auto accepted = time_of(rows.id(0, 0)).time_since_epoch();
    return std::max(milliseconds{0}, as_milliseconds(now_) - accepted);
  }

  std::optional<milliseconds> oldest_queued() {
    std::optional<milliseconds> out;
    late_.clear();
    std::set<std::int16_t> wanted;
    for (const auto& [partition, after] : after_)
      wanted.insert(partition);
    for (const int step : steps) {
      const auto rows = ask(std::exchange(wanted, {}), step);
      for (int row = 0; row < rows.size(); ++row) {
        const auto partition = rows.int2(row, 0);
        if (!rows.null(row, 1)) {
          after_[partition] = rows.int8(row, 1) - 1;
          const auto accepted = time_of(rows.id(row, 2)).time_since_epoch();
          const auto age = as_milliseconds(now_) - accepted;
          out = std::max(out.value_or(milliseconds{0}), age);
          if (age >= late_after)
            late_.emplace(age, late_head{rows.int8(row, 1), rows.int8(row, 5)});
          if (late_.size() > most_late)
            late_.erase(late_.begin());
          continue;
        }
        after_[partition] = rows.int8(row, 3);
        if (rows.boolean(row, 4))
          wanted.insert(partition);
      }
      if (wanted.empty())
        break;
    }
    return out;
  }

  pg::rows ask(const std::set<std::int16_t>& wanted, int step) {
    pg::array partitions{pg::type::int2};
    pg::array after{pg::type::int8};
    for (const auto partition : wanted) {
      partitions.int2(partition);
      after.int8(after_[partition]);
    }
    return link_.run(statements::backlog_heads,
                     pg::params{}.add(partitions).add(after).int4(step));
  }

  static milliseconds as_milliseconds(std::int64_t micros) {
    return std::chrono::floor<milliseconds>(microseconds{micros});
  }

  pg::connection link_;
  std::map<std::int16_t, std::int64_t> after_;
  std::map<std::string, std::int64_t> snapshots_; ///< holder to start time
  /// How long the first scheduled delivery has been due without being queued.
  std::optional<milliseconds> overdue_;
  std::multimap<milliseconds, late_head> late_;
  std::int64_t due_after_ = 0;
  std::int64_t now_ = 0;
  int samples_ = 0;
};

backlog::backlog(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}

backlog::~backlog() = default;

backlog_sample backlog::take(bool oldest) {
  return impl_->take(oldest);
}

void backlog::record(milliseconds longest_wait) {
  impl_->record(longest_wait);
}

} // namespace postrider::store
