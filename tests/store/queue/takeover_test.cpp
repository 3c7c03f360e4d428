#include "store/queue/leases.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;
using scopes = std::vector<std::int64_t>;

/// Node 1 has every partition. It and node 2 use locks.
class Takeover : public ::testing::Test, protected backlog {
protected:
  Takeover() {
    one.acquire(256);
    one.beat();
    two.beat();
    two.watch();
  }

  static store::lease seventh(const std::vector<store::lease>& all) {
    const auto found = std::ranges::find(all, 7, &store::lease::partition);
    return found == all.end() ? store::lease{} : *found;
  }

  void hand_over(scopes busy, std::optional<uuid> successor = {}) {
    one.release(std::vector<store::lease_release>{
        {{7, 1}, 12.5, std::move(busy), successor}});
  }

  void revoke(bool is_dead) {
    db(fmt::format(
        "select postrider.revoke_node_lease(node, lock_key, {}) from "
        "postrider.node_lease where node = '{}'",
        is_dead, to_string(node_of(1))));
  }

  void cut_first() {
    db(fmt::format("select pg_terminate_backend(pid, 20000) from pg_locks, "
                   "postrider.node_lease where locktype = 'advisory' and "
                   "objid::int8 = lock_key & 4294967295 and node = '{}'",
                   to_string(node_of(1))));
  }

  void add_older_node() {
    db("insert into postrider.node (id, name, migrations) values "
       "(gen_random_uuid(), 'old', 131)");
  }

  bool first_records() {
    store::settler writer{url, node_of(1), "one"};
    return writer.settle(std::vector{settlements().front()}).hit.front();
  }

  bool cancels_a_delivery() {
    return db.one(
               "select cardinality(postrider.end_deliveries(array[partition], "
               "array[id], '{withdrawn}')) from postrider.delivery limit 1")
           == "1";
  }

  std::int64_t only_endpoint() {
    endpoint({"order.*"});
    publish(3);
    return std::stoll(db.one("select id from postrider.endpoint"));
  }

  store::database stateless() const {
    store::database out{url};
    out.stateless = true;
    return out;
  }

  store::leases one{stateless(), node_of(1), "one", 1min, "", "all", true};
  store::leases two{stateless(), node_of(2), "two", 1min, "", "all", true};
};

TEST_F(Takeover, AHeartbeatWritesOnlyTheNodesLease) {
  const auto versions = [&] {
    return db.one(
        "select (select string_agg(xmin::text, '') from postrider.node)"
        " || string_agg(xmin::text, '') from postrider.partition");
  };
  const auto before = versions();
  EXPECT_EQ(one.beat().held.size(), 256u);
  EXPECT_EQ(versions(), before);
}

TEST_F(Takeover, AFormerOwnerRecordsOutcomesUntilItsReservationEnds) {
  const auto busy = only_endpoint();
  hand_over({busy});
  EXPECT_FALSE(cancels_a_delivery()) << "it may be in flight";
  EXPECT_TRUE(one.acquire(1).empty());
  const auto taken = seventh(two.acquire(1));
  EXPECT_EQ(taken.reserved, scopes{busy});
  EXPECT_EQ(taken.load, 12.5);
  EXPECT_TRUE(seventh(one.beat().held).handed_over);
  EXPECT_TRUE(first_records());

  two.watch();
  hand_over({});
  EXPECT_TRUE(two.watch().changed);
  EXPECT_EQ(seventh(two.beat().held).reserved, scopes{});
  EXPECT_FALSE(first_records());
}

TEST_F(Takeover, AReservationEndsWithItsNodesLease) {
  hand_over({only_endpoint()});
  db("update postrider.node_lease set expires_at = now()");
  two.beat();
  EXPECT_FALSE(first_records());
  EXPECT_TRUE(cancels_a_delivery());
}

TEST_F(Takeover, APartitionGoesToItsSuccessorOnlyIfThatIsWorking) {
  two.beat({store::standing::leaving});
  hand_over({}, node_of(2));
  EXPECT_EQ(two.beat().free, 1);
  one.release(std::vector<store::lease_release>{
      {one.acquire(1).at(0), 0, {}, node_of(2)}});
  EXPECT_EQ(seventh(two.beat().held).epoch, 3);
}

TEST_F(Takeover, StrictEndpointsWaitForTheLeaseUnlessDeathIsProven) {
  const auto strict = only_endpoint();
  db("update postrider.endpoint set ordering = 'strict'");
  revoke(false);
  EXPECT_EQ(two.beat().live_nodes, 1);
  EXPECT_EQ(seventh(two.acquire(256)).reserved, scopes{strict});
  EXPECT_FALSE(first_records());
  EXPECT_EQ(
      db.one("select count(*) from postrider.reservation where expires_at "
             "between now() + '30 s' and now() + '60 s'"),
      "1");
  revoke(false);
  EXPECT_EQ(seventh(two.beat().held).reserved, scopes{strict});
  revoke(true);
  EXPECT_EQ(seventh(two.beat().held).reserved, scopes{});
}

TEST_F(Takeover, ANodeThatReturnsKeepsWhatWasNotTaken) {
  only_endpoint();
  db("update postrider.endpoint set ordering = 'strict'");
  revoke(false);
  const auto held = one.beat().held;
  EXPECT_EQ(held.size(), 256u);
  EXPECT_EQ(seventh(held).reserved, scopes{});
  EXPECT_TRUE(two.acquire(256).empty());
}

TEST_F(Takeover, ALostConnectionEndsTheLeaseAfterTheGrace) {
  const auto lost_at = std::chrono::steady_clock::now();
  cut_first();
  ASSERT_TRUE(eventually([&] { return !two.watch().revoked.empty(); }));
  EXPECT_GE(std::chrono::steady_clock::now() - lost_at, 2s);
  EXPECT_EQ(two.acquire(256).size(), 256u);
}

TEST_F(Takeover, ANewConnectionHasNoLockBeforeItsHeartbeat) {
  EXPECT_TRUE(one.watch().same_session);
  cut_first();
  EXPECT_FALSE(one.watch().same_session);
  one.beat();
  EXPECT_TRUE(one.watch().same_session);
  EXPECT_EQ(db.one("select bool_and(is_locked) from postrider.watch_nodes("
                   "gen_random_uuid())"),
            "t");
}

TEST_F(Takeover, AnOlderNodeSeesLeasesThatExpire) {
  const auto valid_for_minutes = [&] {
    return db.one("select count(*) from postrider.partition where expires_at "
                  "between now() + '30 s' and now() + '2 min'");
  };
  EXPECT_EQ(valid_for_minutes(), "0");
  add_older_node();
  EXPECT_EQ(valid_for_minutes(), "256");
  EXPECT_TRUE(one.beat().has_older_node);
  revoke(false);
  EXPECT_EQ(valid_for_minutes(), "256") << "it would ignore reservations";

  db("delete from postrider.node where name = 'old'");
  one.beat();
  EXPECT_EQ(valid_for_minutes(), "0");
  db("update postrider.node_lease set expires_at = now()");
  add_older_node();
  EXPECT_EQ(db.one("select count(*) from postrider.partition "
                   "where expires_at <= now()"),
            "256")
      << "after a crash and a rollback";
}

TEST_F(Takeover, CarriesLoadsAndClaimsToTheOtherNodes) {
  one.beat({.joining = true,
            .load = {{}, 40, 25},
            .claims = {{"a \"b\"", {1, 2}, {3, 4}}, {"c", {5, 6}, {7, 8}}}});
  const auto got = two.beat();
  EXPECT_TRUE(got.other_is_joining);
  EXPECT_EQ(got.loads.at(0).node, node_of(1));
  EXPECT_EQ(got.loads.at(0).heaviest, 25);
  const auto& claims = got.claims.at(0);
  EXPECT_EQ(claims.at(0).tenant, "a \"b\"");
  EXPECT_EQ(claims.at(1).slots.held, 6);
  EXPECT_EQ(claims.at(1).rate.wanted, 7);
}

TEST_F(Takeover, ALoneNodeNoticesADrainAndANodeThatJoins) {
  EXPECT_FALSE(one.watch().alone);
  two.leave();
  const auto becomes_alone = [this] {
    one.beat();
    const auto seen = one.watch();
    return seen.alone && seen.same_session && !seen.changed;
  };
  ASSERT_TRUE(becomes_alone());
  db("update postrider.node set drain = true");
  EXPECT_TRUE(one.watch().changed);
  db("update postrider.node set drain = false");
  ASSERT_TRUE(becomes_alone());
  two.beat();
  const auto seen = one.watch();
  EXPECT_TRUE(seen.changed);
  EXPECT_FALSE(seen.alone);
}

} // namespace
} // namespace postrider::testing
