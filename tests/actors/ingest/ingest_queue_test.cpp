#include "actors/ingest/ingest_queue.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <map>
#include <random>

namespace postrider::actors {
namespace {

using namespace std::chrono_literals;
using connection = ingest_queue::connection;
using names = std::vector<std::string>;

class IngestQueue : public ::testing::Test {
protected:
  /// A clock that does not depend on the machine's speed.
  time_point tick() { return clock_ += 1us; }

  ingest_call_ptr call_of(const names& tenants, std::size_t bytes = 0) {
    std::vector<new_event> events(tenants.size());
    for (std::size_t i = 0; i < tenants.size(); ++i)
      events[i].tenant = tenants[i];
    events[0].payload.resize(bytes);
    return std::make_shared<ingest_call>(
        std::move(events), [](auto, const auto&) {}, tick());
  }

  /// Returns the lanes of the calls that are refused.
  names put(const std::string& tenant, std::size_t events = 1,
            std::size_t bytes = 0) {
    return lanes(queue_.put(call_of(names(events, tenant), bytes), limit_));
  }

  ingest_batch take(connection by = connection::regular) {
    return queue_.take(by, 500, tick() + elapsed_);
  }

  static names lanes(const ingest_batch& calls) {
    names out;
    for (const auto& call : calls)
      out.push_back(call->lane);
    return out;
  }

  std::size_t limit_ = 20'000;
  time_point clock_;
  std::chrono::milliseconds elapsed_{0};
  ingest_costs costs_;
  throttle_board throttled_;
  ingest_queue queue_{costs_, throttled_};
};

TEST_F(IngestQueue, LetsATenantPassAnothersBacklog) {
  for (int i = 0; i < 19; ++i)
    put("noisy", 1000);
  put("quiet");
  EXPECT_EQ(lanes(take()), names{"noisy"});
  EXPECT_EQ(lanes(take()), names{"quiet"});
  EXPECT_EQ(lanes(take()), names{"noisy"}) << "alone, it gets every turn";
}

TEST_F(IngestQueue, BoundsCommitsByWork) {
  costs_.raise("noisy", 10'000);
  put("quiet");
  for (int i = 0; i < 5; ++i)
    put("noisy");
  put("other");
  EXPECT_EQ(lanes(take()), (names{"quiet", "other"}));
  EXPECT_EQ(lanes(take()), names(3, "noisy"));
}

TEST_F(IngestQueue, WeighsTurnsByWork) {
  costs_.raise("heavy", 1000);
  for (int i = 0; i < 3; ++i) {
    put("heavy", 500);
    put("light", 500);
  }
  names order;
  for (int i = 0; i < 6; ++i, elapsed_ += 1s) {
    const auto taken = take();
    order.push_back(taken.at(0)->lane);
    queue_.release(taken);
  }
  EXPECT_EQ(order,
            (names{"heavy", "light", "light", "light", "heavy", "heavy"}));
  const auto noted = throttled_.current(std::chrono::steady_clock::now());
  ASSERT_EQ(noted.size(), 1U);
  EXPECT_EQ(noted[0].tenant, "heavy");
}

TEST_F(IngestQueue, KeepsTheReserveForCheapCallsOfOtherTenants) {
  costs_.raise("heavy", 10'000);
  put("noisy", 1000);
  put("noisy", 1000);
  take();
  put("heavy");
  put("large", 1, 2 << 20);
  EXPECT_TRUE(take(connection::reserve).empty());
  put("quiet", 1000);
  const auto taken = take(connection::reserve);
  ASSERT_EQ(lanes(taken), names{"quiet"});
  EXPECT_EQ(taken[0]->max_work, 4000) << "its estimate may be wrong";
}

TEST_F(IngestQueue, LeavesTheLastConnectionOnlyWhileTenantsCompete) {
  for (int i = 0; i < 4; ++i)
    put("noisy", 1000);
  take();
  EXPECT_EQ(lanes(take(connection::last_regular)), names{"noisy"});
  put("quiet");
  EXPECT_EQ(lanes(take(connection::last_regular)), names{"quiet"});
  EXPECT_TRUE(take(connection::last_regular).empty());
  elapsed_ = 2s;
  EXPECT_EQ(lanes(take(connection::last_regular)), names{"noisy"});
}

TEST_F(IngestQueue, SeparatesCallsThatTurnedOutTooCostly) {
  put("noisy");
  put("quiet");
  const auto both = take();
  ASSERT_EQ(both.size(), 2U);
  costs_.raise("noisy", both[0]->max_work + 1);
  queue_.put_back(both, tick());
  EXPECT_EQ(lanes(take()), names{"quiet"});
  const auto alone = take();
  ASSERT_EQ(lanes(alone), names{"noisy"});
  EXPECT_EQ(alone[0]->max_work, 0);
}

TEST_F(IngestQueue, BoundsTheFirstTryOfALoneCommand) {
  std::vector<new_event> events(1);
  events[0].tenant = "noisy";
  events[0].kind = event_kind::command;
  queue_.put(std::make_shared<ingest_call>(events, [](auto, const auto&) {}),
             limit_);
  const auto first = take();
  EXPECT_EQ(first.at(0)->max_work, 4000);
  costs_.raise("noisy", 4001);
  queue_.put_back(first, tick());
  EXPECT_EQ(take().at(0)->max_work, 0);
}

TEST_F(IngestQueue, ChargesAMixedBatchToItsMostExpensiveTenant) {
  costs_.raise("noisy", 10);
  queue_.put(call_of({"a", "a", "noisy", "b"}), limit_);
  EXPECT_EQ(lanes(take()), names{"noisy"});
}

TEST_F(IngestQueue, RefusesTheTenantThatHoldsMost) {
  for (int i = 0; i < 20; ++i)
    EXPECT_EQ(put("noisy", 1000), names{});
  EXPECT_EQ(put("noisy"), names{"noisy"});
  EXPECT_EQ(put("quiet"), names{"noisy"});
  EXPECT_EQ(put("quiet", 999), names{});
  EXPECT_EQ(queue_.events(), 20'000U);
  EXPECT_EQ(throttled_.total(shared_resource::ingest_queue), 2U);
}

TEST_F(IngestQueue, IsNotFilledByOneTenantsCommit) {
  limit_ = 100;
  put("noisy", 100);
  take();
  EXPECT_EQ(put("noisy"), names{"noisy"});
  EXPECT_EQ(put("quiet"), names{});
}

TEST_F(IngestQueue, RefusesTheTenantWithMostBytes) {
  for (int i = 0; i < 128; ++i) {
    EXPECT_EQ(put("a", 1, 1 << 20), names{});
    EXPECT_EQ(put(i < 100 ? "b" : "c", 1, 1 << 20), names{});
  }
  EXPECT_EQ(put("a"), names{"a"});
  EXPECT_EQ(put("quiet"), names{"a"});
}

// Every call ends once, and a tenant's calls start in the order of arrival.
TEST_F(IngestQueue, KeepsOrderAndLosesNothing) {
  std::mt19937 random{7};
  limit_ = 3000;
  std::map<std::string, std::deque<ingest_call_ptr>> expected;
  std::vector<ingest_batch> running;
  // A call that was admitted is not refused when its commit has to be repeated.
  // These events came back since the last admission.
  std::size_t returned = 0;
  const auto start = [&](connection by) {
    auto taken = take(by);
    for (const auto& call : taken) {
      ASSERT_EQ(call, expected[call->lane].at(0));
      expected[call->lane].pop_front();
    }
    if (!taken.empty())
      running.push_back(std::move(taken));
  };
  for (int step = 0; step < 5000; ++step, elapsed_ += 1ms) {
    const auto tenant = std::to_string(random() % 5);
    if (const auto action = random() % 10; action < 6) {
      const auto call =
          call_of(names(1 + random() % (action * 150 + 1), tenant));
      expected[tenant].push_back(call);
      for (const auto& refused : queue_.put(call, limit_)) {
        ASSERT_EQ(refused, expected[refused->lane].back());
        expected[refused->lane].pop_back();
      }
      if (!expected[tenant].empty() && expected[tenant].back() == call)
        returned = 0;
    } else if (running.size() < 2) {
      start(action == 6 ? connection::reserve : connection::regular);
    } else if (const auto ended = running.back(); action == 6) {
      running.pop_back();
      costs_.raise(tenant, static_cast<std::int64_t>(random() % 50));
      queue_.put_back(ended, tick());
      for (auto call = ended.rbegin(); call != ended.rend(); ++call) {
        expected[(*call)->lane].push_front(*call);
        returned += (*call)->count();
      }
    } else {
      running.pop_back();
      queue_.release(ended);
    }
    std::size_t waiting = 0;
    for (const auto& [name, calls] : expected)
      for (const auto& call : calls)
        waiting += call->count();
    ASSERT_EQ(queue_.events(), waiting);
    ASSERT_LE(waiting, limit_ + returned);
  }
}

TEST_F(IngestQueue, ExceedsItsLimitOnlyUntilTheNextAdmission) {
  limit_ = 1000;
  put("large", 900);
  const auto repeated = take();
  EXPECT_EQ(put("small", 200), names{});
  queue_.put_back(repeated, tick());
  EXPECT_EQ(queue_.events(), 1100U);
  EXPECT_EQ(put("large"), names{"large"});
  EXPECT_EQ(put("small"), names{"large"});
  EXPECT_EQ(queue_.events(), 201U);
}

TEST_F(IngestQueue, CountsHeadersAsBytes) {
  std::vector<new_event> events(1);
  events[0].payload = "{}";
  events[0].headers = {{"name", "value"}};
  const ingest_call call{std::move(events), [](auto, const auto&) {}};
  EXPECT_EQ(call.bytes(), 11U);
}

} // namespace
} // namespace postrider::actors
