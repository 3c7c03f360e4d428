// Seeded runs of the relay against a model of an outbox, with crashes at every
// call, backpressure, and an operator who fixes, deletes, retries and discards.
// In a shared outbox, tenants reach their limits at random and rows are parked.
#include "sources/outbox/relay.hpp"
#include "store/error.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <deque>
#include <map>
#include <random>

namespace postrider::sources {
namespace {

using store::failure_request;
using store::outbox_row;

constexpr std::size_t row_count = 40;
constexpr std::size_t failure_limit = 4;
constexpr std::size_t tenant_count = 3;

/// When a row's problem shows.
enum class flaw { none, validation, commit, statement };

struct model_row {
  flaw inserted_with = flaw::none;
  flaw current = flaw::none;
  bool deleted = false;
  bool acknowledged = false;
  bool stored = false;
  bool given_up = false; ///< the operator discarded it, or deleted a polled row
};

/// Has the ids of a table's rows, or copies of a stream's.
class model_parking : public store::parking {
public:
  std::map<std::string, std::deque<outbox_row>> rows;
  std::function<void()> may_crash;
  std::function<std::optional<outbox_row>(const outbox_row&)> read_again;
  int added = 0;

  bool contains(const std::string& id) const {
    return std::ranges::any_of(rows, [&](const auto& one) {
      return std::ranges::count(one.second, id, &outbox_row::id) > 0;
    });
  }

  bool is_available() override { return true; }
  std::vector<std::string> tenants() override {
    std::vector<std::string> out;
    for (const auto& [tenant, queue] : rows)
      if (!queue.empty())
        out.push_back(tenant);
    return out;
  }
  store::parked_size size_of(const std::string& tenant) override {
    return {rows[tenant].size(), rows[tenant].size()};
  }
  store::parked_size total() override {
    std::size_t sum = 0;
    for (const auto& one : rows)
      sum += one.second.size();
    return {sum, sum};
  }
  void add(std::span<const store::parked_row> more) override {
    may_crash();
    for (const auto& [tenant, row] : more)
      rows[tenant].push_back(*row);
    ++added;
    may_crash();
  }
  std::vector<outbox_row> first(const std::string& tenant,
                                const store::outbox_limits& limits) override {
    may_crash();
    std::vector<outbox_row> out;
    auto& queue = rows[tenant];
    while (out.size() < std::min(limits.rows, queue.size()))
      if (auto row = read_again(queue[out.size()]))
        out.push_back(*std::move(row));
      else
        queue.erase(queue.begin() + std::ssize(out));
    return out;
  }
  void remove(const std::string& tenant, std::size_t count) override {
    may_crash();
    auto& queue = rows[tenant];
    queue.erase(queue.begin(), queue.begin() + static_cast<long>(count));
    may_crash();
  }
};

class model : public store::outbox_reader, public store::failure_log {
public:
  model(unsigned seed, bool strict, bool replication, bool shared)
      : random_{seed},
        strict_{strict},
        replication_{replication},
        shared_{shared} {
    parked_.may_crash = [this] { may_crash(); };
    parked_.read_again = [this](const outbox_row& copy) {
      return replication_                ? copy
             : row(copy.id).acknowledged ? std::nullopt
                                         : find(copy.id, {});
    };
    for (auto& row : rows_)
      if (one_in((seed & 4) != 0 ? 20 : 4))
        row.inserted_with = row.current = static_cast<flaw>(1 + random_() % 3);
  }

  void run() {
    for (int step = 0; step < 400; ++step) {
      if (step == 200)
        repair_everything();
      if (faults_ && one_in(3))
        intervene();
      try {
        advance();
      } catch (const store::error&) {
        relay_.reset();
        committing_ = false;
        if (!replication_)
          parked_.rows.clear();
      }
      ASSERT_LE(records_.size(), failure_limit);
    }
    EXPECT_TRUE(records_.empty());
    EXPECT_EQ(parked_.total().rows, 0U);
    for (std::size_t i = 0; i < row_count; ++i) {
      EXPECT_TRUE(rows_[i].stored || rows_[i].given_up) << "lost row " << i;
      EXPECT_FALSE(is_pending(rows_[i])) << "row " << i;
    }
  }

  std::vector<outbox_row> read(const store::outbox_limits& limits,
                               std::span<const std::string> failed) override {
    may_crash();
    std::vector<outbox_row> out;
    for (std::size_t i = 0; i < row_count && out.size() < limits.rows; ++i)
      if (is_pending(rows_[i])
          && (replication_
              || (std::ranges::count(failed, std::to_string(i)) == 0
                  && !parked_.contains(std::to_string(i)))))
        out.push_back(row_at(i, replication_ ? rows_[i].inserted_with
                                             : rows_[i].current));
    return out;
  }

  std::vector<outbox_row>
  read_ahead(std::size_t skip, const store::outbox_limits& limits,
             std::span<const std::string> failed) override {
    auto out = read({.rows = skip + limits.rows}, failed);
    out.erase(out.begin(), out.begin() + static_cast<long>(skip));
    return out;
  }

  int overlapped_marks() const { return overlapped_marks_; }
  int parkings() const { return parked_.added; }
  store::parking* parked() override { return &parked_; }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    may_crash();
    overlapped_marks_ += committing_ ? 1 : 0;
    for (const auto& id : published) {
      EXPECT_TRUE(row(id).stored || row(id).given_up) << "row " << id;
      row(id).acknowledged = true;
    }
    for (const auto& id : failed) {
      EXPECT_TRUE(records_.contains(id) || parked_.contains(id))
          << "row " << id;
      EXPECT_FALSE(strict_);
      row(id).acknowledged = replication_;
    }
    may_crash();
  }

  std::optional<outbox_row> find(const std::string& id,
                                 const store::outbox_limits&) override {
    may_crash();
    if (row(id).deleted)
      return std::nullopt;
    return row_at(std::stoul(id), row(id).current);
  }

  store::outbox_backlog backlog(std::span<const std::string>) override {
    return {};
  }
  void interrupt() override {}

  std::vector<store::failed_row> list() override {
    may_crash();
    std::vector<store::failed_row> out;
    out.reserve(records_.size());
    for (const auto& [id, entry] : records_)
      out.push_back(entry.failure);
    return out;
  }

  void record(const outbox_row& failed, const std::string& reason,
              bool keep_copy) override {
    may_crash();
    auto& [failure, copy] = records_[failed.id];
    failure = {failed.id, reason,
               failure.requested == failure_request::discard
                   ? failure_request::discard
                   : failure_request::none};
    copy = keep_copy ? std::optional{failed} : std::nullopt;
    may_crash();
  }

  std::optional<outbox_row> copy_of(const std::string& id) override {
    return records_.at(id).copy;
  }

  void remove(const std::string& id) override {
    may_crash();
    records_.erase(id);
    may_crash();
  }

private:
  struct stored_record {
    store::failed_row failure;
    std::optional<outbox_row> copy;
  };

  void advance() {
    if (!relay_) {
      relay_options options{{}, {}, one_in(2) ? 8u : 3u, failure_limit};
      options.source.name = "s";
      options.source.tenant = "t";
      options.source.strict = strict_;
      options.source.columns.tenant = shared_ ? "tenant" : "";
      options.source.max_parked = one_in(2) ? 5 : 100;
      options.now = [this] { return now_ += std::chrono::milliseconds{5}; };
      if (replication_)
        options.source.kind = source_kind::postgresql_replication;
      relay_.emplace(
          options, *this, *this,
          ingest_port{[this](const auto&) { return !faults_ || !one_in(20); },
                      std::bind_front(&model::submit, this)},
          counts_);
    }
    if (!faults_)
      for (auto& [id, entry] : records_)
        if (entry.failure.requested == failure_request::none)
          entry.failure.requested = failure_request::retry;
    if (one_in(2))
      relay_->load_failures();
    if (one_in(5))
      limited_ = "t" + std::to_string(random_() % (tenant_count + 1));
    now_ += std::chrono::milliseconds{random_() % 1000};
    relay_->step();
    relay_->publish_parked();
    relay_->forget_deleted_rows();
  }

  void intervene() {
    if (records_.empty())
      return;
    auto& [id, entry] = *std::next(
        records_.begin(), static_cast<long>(random_() % records_.size()));
    auto& chosen = row(id);
    if (one_in(2)) {
      if (one_in(2))
        chosen.current = flaw::none;
      entry.failure.requested = failure_request::retry;
    } else if (one_in(2)) {
      entry.failure.requested = failure_request::discard;
      chosen.given_up = true;
    } else if (!replication_ || chosen.inserted_with != flaw::validation) {
      chosen.deleted = true;
      chosen.given_up = chosen.given_up || !replication_;
    }
  }

  void repair_everything() {
    faults_ = false;
    for (auto& one : rows_)
      one.current = flaw::none;
  }

  /// The commit may end before or after the relay's other work, which can
  /// crash.
  ingest_answer submit(const std::vector<new_event>& events,
                       const during_commit& meanwhile) {
    std::optional<ingest_answer> answer;
    if (one_in(2))
      answer = commit(events);
    committing_ = true;
    if (meanwhile)
      meanwhile();
    committing_ = false;
    return answer ? *answer : commit(events);
  }

  ingest_answer commit(const std::vector<new_event>& events) {
    using status = ingest_result::status;
    const auto has = [&](const new_event& event, const char* type) {
      return faults_ && event.type == type;
    };
    if (faults_ && one_in(15))
      return {ingest_status::overloaded, {}};
    for (const auto& event : events)
      if (has(event, "statement"))
        return {ingest_status::failed, {}};
    ingest_answer out;
    bool defers = false;
    for (const auto& event : events) {
      auto& what = out.results.emplace_back().what;
      if (defers)
        what = status::deferred;
      else if (faults_ && (one_in(30) || event.tenant == limited_))
        what = status::over_quota;
      else if (has(event, "commit"))
        what = status::unknown_tenant;
      else
        store_event(std::stoul(event.payload));
      defers =
          defers || what == status::over_quota
          || (event.rule == batch_rule::strict && what != status::accepted);
    }
    if (faults_ && one_in(15))
      return {ingest_status::unavailable, {}};
    return out;
  }

  void store_event(std::size_t index) {
    if (std::exchange(rows_[index].stored, true))
      return;
    for (std::size_t i = 0; i < index; ++i) {
      const auto& earlier = rows_[i];
      // A failed row that is retried is out of order.
      const bool is_unordered = i % tenant_count != index % tenant_count
                                || rows_[index].inserted_with != flaw::none;
      const bool may_pass =
          !strict_
          && (earlier.inserted_with != flaw::none || (shared_ && is_unordered));
      EXPECT_TRUE(earlier.stored || earlier.given_up || may_pass)
          << "row " << index << " overtook row " << i;
    }
  }

  outbox_row row_at(std::size_t index, flaw with) const {
    constexpr const char* types[]{"good", "not valid", "commit", "statement"};
    outbox_row out;
    out.id = std::to_string(index);
    out.type = types[static_cast<int>(with)];
    out.payload = out.id;
    if (shared_)
      out.tenant = "t" + std::to_string(index % tenant_count);
    return out;
  }

  bool is_pending(const model_row& one) const {
    return !one.acknowledged && (replication_ || !one.deleted);
  }
  model_row& row(const std::string& id) { return rows_.at(std::stoul(id)); }
  bool one_in(unsigned many) { return random_() % many == 0; }
  void may_crash() {
    if (faults_ && one_in(25))
      throw store::error{store::error::kind::transient, "connection lost"};
  }

  std::mt19937 random_;
  bool strict_;
  bool replication_;
  bool shared_;
  std::string limited_; ///< the tenant whose quota is used up
  parked_tenants::time_point now_;
  model_parking parked_;
  bool faults_ = true;
  bool committing_ = false;
  int overlapped_marks_ = 0;
  std::vector<model_row> rows_{row_count};
  std::map<std::string, stored_record> records_;
  row_counts counts_;
  std::optional<relay> relay_;
};

TEST(RelayProperty, LosesNoRowAndKeepsTheOrder) {
  int overlapped_marks = 0;
  int parkings = 0;
  for (unsigned seed = 0; seed < 800 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    model outbox{seed, (seed & 1) != 0, (seed & 2) != 0, (seed & 8) != 0};
    outbox.run();
    overlapped_marks += outbox.overlapped_marks();
    parkings += outbox.parkings();
  }
  EXPECT_GT(overlapped_marks, 100);
  EXPECT_GT(parkings, 500);
}

} // namespace
} // namespace postrider::sources
