#include "store/ingest/ingester.hpp"
#include "tests/store/tenancy.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>
#include <string>
#include <vector>

namespace postrider {
namespace {

using testing::add_endpoint;
using testing::add_tenant;
using testing::postgres_server;
using testing::tenancy;

class CachedRoutes : public ::testing::Test, protected tenancy {
protected:
  using status = ingest_result::status;

  CachedRoutes() : tenancy{postgres_server::shared().migrated_database()} {}

  static new_event event_of(const std::string& tenant,
                            const std::string& type = "a") {
    new_event out;
    out.tenant = tenant;
    out.type = type;
    out.ordering_key = "k";
    out.payload = R"({"n":1})";
    return out;
  }

  /// With a limit of work, even one event takes the batch statement.
  std::vector<ingest_result> publish(const std::vector<new_event>& batch) {
    return node_.ingest_and_tell(batch, 100'000).results;
  }
  int deliveries_of(const std::string& tenant) {
    return publish({event_of(tenant)})[0].deliveries;
  }

  /// Changes no version, so only the database's own routing notices.
  void hide_subscriptions() { db("delete from postrider.subscription"); }

  void touch(const std::string& tenant) {
    db("update postrider.endpoint set url = url where tenant = '" + tenant
       + "'");
  }

  store::ingester node_{url};
};

TEST_F(CachedRoutes, AreUsedUntilAnEndpointOfTheirTenantChanges) {
  add_tenant(db, "u");
  endpoint({"a"});
  add_endpoint(db, "u", {"a"});
  publish({event_of("t"), event_of("u")});
  hide_subscriptions();
  EXPECT_EQ(deliveries_of("u"), 1);
  touch("u");
  EXPECT_EQ(deliveries_of("t"), 1);
  EXPECT_EQ(deliveries_of("u"), 0);
  EXPECT_EQ(deliveries_of("t"), 1);
  touch("t");
  EXPECT_EQ(deliveries_of("t"), 0);
}

TEST_F(CachedRoutes, AreUsedBesideATenantThatHasFilters) {
  add_tenant(db, "filtered");
  endpoint({"a"});
  add_endpoint(db, "filtered", {"a"});
  db("update postrider.endpoint set filter_predicate = '1 == 1' "
     "where tenant = 'filtered'");
  const std::vector batch{event_of("t"), event_of("filtered")};
  publish(batch);
  hide_subscriptions();
  const auto results = publish(batch);
  EXPECT_EQ(results[0].deliveries, 1);
  EXPECT_EQ(results[1].deliveries, 0);
}

TEST_F(CachedRoutes, LeaveOutEndpointsThatCanWaitBehindDeferredDeliveries) {
  endpoint({"a"});
  db("update postrider.endpoint set group_id = -1");
  EXPECT_EQ(deliveries_of("t"), 1);
  hide_subscriptions();
  EXPECT_EQ(deliveries_of("t"), 0);
}

TEST_F(CachedRoutes, NoticeAChangeBehindManyOthers) {
  add_tenant(db, "busy");
  endpoint({"a"});
  EXPECT_EQ(deliveries_of("t"), 1);
  db("insert into postrider.endpoint (public_id, tenant, partition, url) "
     "select gen_random_uuid(), 'busy', 1, '' from generate_series(1, 300)");
  endpoint({"*"});
  for (int i = 0; i < 2; ++i)
    EXPECT_EQ(deliveries_of("t"), 2);
}

TEST_F(CachedRoutes, NoticeADeletedTenantThatHadNoEndpoint) {
  EXPECT_EQ(publish({event_of("t")})[0].what, status::accepted);
  db("delete from postrider.tenant where id = 't'");
  EXPECT_EQ(publish({event_of("t")})[0].what, status::unknown_tenant);
  add_tenant(db, "t");
  EXPECT_EQ(publish({event_of("t")})[0].what, status::accepted);
}

TEST_F(CachedRoutes, DoNotPassToANewTenantWithTheSameId) {
  endpoint({"a"});
  EXPECT_EQ(deliveries_of("t"), 1);
  db("update postrider.endpoint set deleted_at = now()");
  db("delete from postrider.tenant where id = 't'");
  add_tenant(db, "t");
  ASSERT_EQ(count("endpoint where tenant = 't~deleted'"), "1");
  for (int i = 0; i < 2; ++i)
    EXPECT_EQ(deliveries_of("t"), 0);
}

TEST_F(CachedRoutes, AreNotTakenFromALookupThatWasCutShort) {
  add_tenant(db, "wide");
  db("with added as ("
     "  insert into postrider.endpoint (public_id, tenant, partition, url) "
     "  select gen_random_uuid(), 'wide', 1, '' from generate_series(1, 200) "
     "  returning id) "
     "insert into postrider.subscription select 'wide', '*', id from added");
  endpoint({"a"});
  for (int i = 0; i < 2; ++i) {
    const auto results = publish({event_of("wide"), event_of("t")});
    EXPECT_EQ(results[0].deliveries, 200);
    EXPECT_EQ(results[1].deliveries, 1);
  }
  hide_subscriptions();
  EXPECT_EQ(deliveries_of("t"), 1) << "the second batch has loaded it";
}

// Two nodes take turns, and each event is published again without a cache.
TEST_F(CachedRoutes, GiveTheDeliveriesOfTheRoutingStepWhateverChanges) {
  const std::array tenants{"t", "u", "v", "unknown"};
  const std::array types{"a", "a.b", "c"};
  const std::array patterns{"*", "a", "a.*", "c"};
  const std::array key_sources{"endpoint", "event", "json:/n"};
  const std::array changes{
      "deleted_at = now()",     "draining_since = now()",
      "max_age = '1 h'",        "partition = 9",
      "ordering_key = 'event'", "filter_predicate = '1 == 2'",
      "filter_predicate = null"};
  const std::array health{"'healthy', true", "'healthy', false",
                          "'degraded', false", "'disabled', false"};
  std::mt19937 dice{7};
  const auto any = [&](const auto& of) { return of[dice() % of.size()]; };
  add_tenant(db, "u");
  add_tenant(db, "v");
  store::ingester other_node{url};
  std::vector<std::string> endpoints;

  for (int round = 0; round < 120; ++round) {
    const auto kind = endpoints.size() < 3 ? 0 : dice() % 10;
    if (kind == 0)
      endpoints.push_back(add_endpoint(db, tenants[dice() % 3], {any(patterns)},
                                       any(key_sources)));
    else if (kind == 1)
      db(fmt::format("update postrider.endpoint set {} where id = {}",
                     any(changes), any(endpoints)));
    else if (kind == 2)
      db(fmt::format(
          "insert into postrider.endpoint_health (endpoint, partition, state, "
          "paused) values ({}, 7, {}) on conflict (endpoint) do update "
          "set state = excluded.state, paused = excluded.paused",
          any(endpoints), any(health)));

    std::vector<new_event> batch(2 + dice() % 6);
    const auto rule =
        dice() % 4 == 0 ? batch_rule::ordered : batch_rule::independent;
    for (auto& event : batch) {
      event = event_of(any(tenants), any(types));
      event.original_type = dice() % 4 == 0 ? "c" : "";
      event.kind = dice() % 8 == 0 ? event_kind::command : event_kind::event;
      event.rule = rule;
    }
    const auto results = (dice() % 2 == 0 ? node_ : other_node).ingest(batch);
    const auto rows_of = [&](const ingest_result& result) {
      return db.one(fmt::format(
          "select coalesce(array_agg((endpoint, partition, stream, state, "
          "  deadline > now() + '2 h') order by id), '{{}}') "
          "from postrider.delivery where event = '{}'",
          to_string(result.id)));
    };
    for (std::size_t i = 0; i < batch.size(); ++i) {
      batch[i].rule = batch_rule::independent;
      const auto expected = node_.ingest({&batch[i], 1})[0];
      ASSERT_EQ(results[i].what, expected.what) << "round " << round;
      ASSERT_EQ(results[i].deliveries, expected.deliveries)
          << "round " << round;
      ASSERT_EQ(rows_of(results[i]), rows_of(expected)) << "round " << round;
    }
  }
  EXPECT_NE(count("delivery where state = 'held'"), "0");
}

} // namespace
} // namespace postrider
