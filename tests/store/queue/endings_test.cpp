#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/queue/health_store.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <array>

using namespace postrider;
using postrider::testing::node_of;

namespace {

class Endings : public ::testing::Test, protected postrider::testing::backlog {
protected:
  Endings() { own(1, 1); }

  void add(int many, const std::string& columns = "'queued', null") {
    db(fmt::format("insert into postrider.delivery (endpoint, stream, "
                   "deadline, event, size, partition, state, due_at) "
                   "select {}, 0, now() + '1 d', gen_random_uuid(), 2, 7, {} "
                   "from generate_series(1, {})",
                   key, columns, many));
  }
  void operate(const std::string& action) {
    db(fmt::format("select postrider.operate_health({}, 'ep', '{}', '')", key,
                   action));
  }
  store::found_endings find() {
    return finder.find_endings({{7}, rows.endpoint_version(), {}});
  }
  std::size_t end(const std::vector<store::ending>& some, std::uint8_t node = 1,
                  const std::vector<std::uint16_t>& screened = {7}) {
    return rows.end(node_of(node), {some, screened}).size();
  }
  std::string recorded() {
    return db.one("select coalesce(string_agg(concat(delivery, ' ', outcome, "
                  "' ', reason), ', ' order by delivery), '') "
                  "from postrider.attempt");
  }

  std::int64_t key = std::stoll(endpoint({"*"}));
  store::health_store finder{url, node_of(1)};
  store::reader rows{url};
  const std::string held = "'held', 'infinity'";
};

} // namespace

TEST_F(Endings, OnlyTheOwnerEndsWhatMayBeInFlight) {
  add(1);
  add(1, held);
  add(1, "'retrying', now()");
  add(2, "'retrying', now() + interval '1 h'");
  db("update postrider.delivery set blocked_at = now() where id = 4");
  operate("disable");
  const auto found = find().rows;
  EXPECT_EQ(end(found, 2), 1u);
  EXPECT_EQ(recorded(), "5 cancelled endpoint_disabled") << "it is not due";
  EXPECT_EQ(end(found, 1, {6}), 0u);
  EXPECT_EQ(end(found), 4u);
}

TEST_F(Endings, AnyNodeEndsWhatHasNoOwner) {
  add(1);
  operate("disable");
  db("update postrider.partition set expires_at = now()");
  EXPECT_EQ(end(find().rows, 2, {}), 1u);
}

TEST_F(Endings, NothingEndsForAReasonThatNoLongerHolds) {
  add(1);
  operate("disable");
  const auto found = find().rows;
  ASSERT_EQ(found.size(), 1u);
  operate("enable");
  EXPECT_EQ(end(found), 0u);
  for (const auto why :
       {end_reason::withdrawn, end_reason::expired, end_reason::evicted})
    EXPECT_EQ(end({{7, 1, why}}), 0u) << to_string(why);
}

// A batch of outcomes never waits in a circle with it.
TEST_F(Endings, SkipsWhatAnOutcomeHasLocked) {
  add(3);
  operate("disable");
  postrider::testing::sql writer{url};
  writer("begin");
  writer("select from postrider.delivery where id = 2 for update");
  EXPECT_EQ(end(find().rows), 2u);
  writer("commit");
  EXPECT_EQ(end(find().rows), 1u);
}

TEST_F(Endings, ADisabledEndpointIsReleasingUntilItsLastDeliveryHasEnded) {
  add(2'500);
  operate("disable");
  const auto releasing = [this] {
    return db.one("select releasing from postrider.endpoint_health");
  };
  auto found = find();
  EXPECT_TRUE(found.more);
  found.rows.erase(found.rows.begin()); // in flight
  EXPECT_EQ(end(found.rows), 999u);
  EXPECT_EQ(end(find().rows), 1'000u);
  EXPECT_EQ(end(find().rows), 500u);
  EXPECT_EQ(end(find().rows), 1u);
  EXPECT_EQ(releasing(), "t");
  EXPECT_TRUE(find().rows.empty());
  EXPECT_EQ(releasing(), "f");
}

TEST_F(Endings, ARetryThatIsRecordedDuringADeletionIsCancelled) {
  add(1);
  postrider::testing::sql writer{url};
  writer("begin");
  writer("update postrider.delivery set state = 'retrying', "
         "due_at = now() + interval '1 h'");
  store::catalog api{url};
  ASSERT_TRUE(store::delete_endpoint(
      api, rows.endpoints(std::array{key}).at(0)->public_id));
  EXPECT_EQ(end(find().rows), 0u);
  writer("commit");
  end(find().rows);
  EXPECT_EQ(recorded(), "1 cancelled endpoint_deleted");
}

TEST_F(Endings, ANewOwnerFindsPendingCancellations) {
  add(3);
  db("update postrider.endpoint set withdrawn = '{1, -3}'");
  EXPECT_TRUE(
      finder.find_endings({{6}, rows.endpoint_version(), {}}).rows.empty());
  end(find().rows);
  EXPECT_EQ(recorded(), "1 cancelled withdrawn, 3 cancelled payload_erased");
}

TEST_F(Endings, HeldDeliveriesEndAtTheirDeadlineAndBeyondTheLimit) {
  add(5, held);
  operate("pause");
  db("update postrider.endpoint_health set held_max = 3");
  db("update postrider.delivery set deadline = now() where id = 4");
  end(find().rows);
  EXPECT_EQ(recorded(),
            "1 cancelled evicted, 2 cancelled evicted, 4 failed expired");
}

TEST_F(Endings, ThePausedLimitAppliesWhileOnlyAPauseHoldsDeliveries) {
  add(6, held);
  operate("pause");
  db("update postrider.endpoint_health set held_max = 4");
  const auto surplus = [&](int paused_max) {
    return db.one(fmt::format(
        "select count(*) from postrider.surplus_deliveries(null, 10, {})",
        paused_max));
  };
  EXPECT_EQ(surplus(1), "5");
  EXPECT_EQ(surplus(5), "1");
  EXPECT_EQ(surplus(1'000'000), "2");
  operate("resume");
  EXPECT_EQ(surplus(1), "2");
  EXPECT_EQ(surplus(5), "1");
  operate("pause");
  db("update postrider.endpoint_health "
     "set state = 'degraded', trial_at = now()");
  EXPECT_EQ(surplus(1), "2");
  EXPECT_EQ(surplus(5), "2");
}

TEST_F(Endings, HeldDeliveriesOfASheddingEndpointExpire) {
  add(2, held);
  operate("pause");
  db("update postrider.endpoint_health "
     "set paused = false, state = 'suspended', shedding = true, "
     "suspended_since = now(), trial_at = now(), retire_at = 'infinity'");
  db("update postrider.delivery set deadline = now() where id = 1");
  end(find().rows);
  EXPECT_EQ(recorded(), "1 failed expired");
}

TEST_F(Endings, EarlierReleasesStillEndHeldDeliveries) {
  add(3, held);
  operate("pause");
  db("update postrider.endpoint_health set held_max = 2");
  db("update postrider.delivery set deadline = now(), expires = true "
     "where id = 3");
  EXPECT_EQ(db.one("select postrider.expire_deliveries(10)"), "0");
  db("insert into postrider.node (id, name, heartbeat_at, lease_ms, "
     "migrations) values (gen_random_uuid(), 'old', now(), 600000, 80)");
  EXPECT_EQ(db.one("select postrider.trim_held(10)"), "2");
  db("update postrider.delivery set deadline = now(), expires = true");
  EXPECT_EQ(db.one("select postrider.expire_deliveries(10)"), "1");
}

TEST_F(Endings, KeepTheSequenceNumber) {
  add(1);
  db("update postrider.delivery set sequence = 9");
  operate("disable");
  end(find().rows);
  EXPECT_EQ(db.one("select sequence from postrider.attempt"), "9");
}

TEST_F(Endings, EachExpiryIsAnnouncedWithItsEndpoint) {
  postrider::testing::add_endpoint(db, "postrider", {"*"});
  add(1'200);
  db("update postrider.delivery set deadline = now(), expires = true");
  std::vector<store::ending> all;
  for (std::int64_t id = 1; id <= 1'200; ++id)
    all.push_back({7, id, end_reason::expired});
  EXPECT_EQ(end(all), 1'200u);
  const auto name =
      endpoint_public_id(rows.endpoints(std::array{key}).at(0)->public_id);
  EXPECT_EQ(db.one(fmt::format(
                "select count(distinct payload) from postrider.event "
                "where type = 'delivery.exhausted' and "
                "convert_from(payload, 'UTF8')::jsonb ->> 'endpoint' = '{}'",
                name)),
            "1200");
}
