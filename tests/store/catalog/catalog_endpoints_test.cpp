#include "core/public_id.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/health_view.hpp"
#include "store/catalog/tenants/tenants.hpp"
#include "store/error.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>
#include <set>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::backlog;
using store::catalog;

namespace {

class CatalogOfEndpoints : public ::testing::Test,
                           protected postrider::testing::backlog {
protected:
  CatalogOfEndpoints() { calm.use_secret_key(std::string(32, 'k')); }

  static endpoint_fields fields() {
    endpoint_fields out;
    out.url = "https://receiver.example/";
    out.types = std::vector<std::string>{"order.*", "user.created"};
    return out;
  }
  store::endpoint_row make(const std::string& uid = "") {
    return store::create_endpoint(calm, "t", uid, fields(), {}).value();
  }
  /// The message of a conflict; empty when there is none.
  template <class Job>
  static std::string conflict_of(Job job) {
    try {
      job();
    } catch (const store::error& failure) {
      EXPECT_EQ(failure.what_kind(), store::error::kind::conflict)
          << failure.what();
      return failure.what();
    }
    return "";
  }

  catalog calm{url};
};

} // namespace

TEST_F(CatalogOfEndpoints, PutsATenantOnceAndChangesItAfterwards) {
  EXPECT_TRUE(store::put_tenant(calm, "acme", "Acme"));
  EXPECT_FALSE(store::put_tenant(calm, "acme", "Acme Ltd"));
  EXPECT_EQ(store::find_tenant(calm, "acme")->name, "Acme Ltd");
  EXPECT_FALSE(store::find_tenant(calm, "nobody"));
  EXPECT_NE(conflict_of([&] { store::put_tenant(calm, "a b", ""); }), "");
}

TEST_F(CatalogOfEndpoints, MakesAnEndpointWithDefaults) {
  const auto made = make("u1");
  EXPECT_EQ(made.tenant, "t");
  EXPECT_EQ(made.uid, "u1");
  EXPECT_EQ(made.types, (std::vector<std::string>{"order.*", "user.created"}));
  EXPECT_EQ(made.ordering, "fifo");
  EXPECT_EQ(made.ordering_key, "endpoint");
  EXPECT_EQ(made.retry, "default");
  EXPECT_EQ(made.max_in_flight, 32);
  EXPECT_EQ(made.timeout, 0s);
  EXPECT_EQ(made.connect_timeout, 0s);
  EXPECT_TRUE(made.headers.empty());
  EXPECT_EQ(store::find_endpoint(calm, made.id)->version, made.version);
  EXPECT_FALSE(store::create_endpoint(calm, "nobody", "", fields(), {}));
}

TEST_F(CatalogOfEndpoints, SpreadsEndpointsOverThePartitions) {
  for (int i = 0; i < 20; ++i)
    make();
  EXPECT_EQ(db.one("select count(distinct partition) from postrider.endpoint"),
            "20");
}

TEST_F(CatalogOfEndpoints, KeepsAUidUniqueAmongLiveEndpointsOfATenant) {
  const auto first = make("u");
  EXPECT_NE(conflict_of([&] { make("u"); }).find("uid: `u` is already used"),
            std::string::npos);
  store::put_tenant(calm, "other", "");
  EXPECT_TRUE(store::create_endpoint(calm, "other", "u", fields(), {}));
  EXPECT_TRUE(store::delete_endpoint(calm, first.id));
  EXPECT_NE(make("u").id, first.id);
}

TEST_F(CatalogOfEndpoints, SaysWhatIsWrongWithoutQuotingTheRow) {
  auto bad = fields();
  bad.headers = std::vector<header>{{"Authorization", "Bearer hush"}};
  bad.max_in_flight = 0;
  const auto said =
      conflict_of([&] { store::create_endpoint(calm, "t", "", bad, {}); });
  EXPECT_NE(said.find("max_in_flight"), std::string::npos) << said;
  EXPECT_EQ(said.find("hush"), std::string::npos) << said;
  EXPECT_EQ(count("endpoint"), "0");
}

TEST_F(CatalogOfEndpoints, ChangesOnlyWhatIsGiven) {
  const auto made = make("u");
  endpoint_fields change;
  change.types = std::vector<std::string>{"*", "*"};
  change.retry = "10s 1m";
  const auto changed =
      store::change_endpoint(calm, made.id, change, made.version);
  ASSERT_TRUE(changed);
  EXPECT_EQ(changed->types, std::vector<std::string>{"*"});
  EXPECT_EQ(changed->retry, "10s 1m");
  EXPECT_EQ(changed->url, made.url);
  EXPECT_EQ(changed->uid, "u");
  EXPECT_GT(changed->version, made.version);
  EXPECT_EQ(db.one("select extract(epoch from max_age)::int8 * 1000 "
                   "from postrider.endpoint"),
            std::to_string(parse_retry_policy("10s 1m")->max_age.count()));
}

TEST_F(CatalogOfEndpoints, RefusesAChangeOfAnotherVersion) {
  const auto made = make();
  endpoint_fields change;
  change.description = "new";
  EXPECT_NE(conflict_of([&] {
              store::change_endpoint(calm, made.id, change, made.version + 1);
            }).find("version"),
            std::string::npos);
  EXPECT_FALSE(
      store::change_endpoint(calm, postrider::testing::node_of(9), change, {}));
  change.retry = "sometimes";
  EXPECT_NE(conflict_of([&] {
              store::change_endpoint(calm, made.id, change, {});
            }).find("retry: `sometimes`"),
            std::string::npos);
  EXPECT_EQ(store::find_endpoint(calm, made.id)->description, "");
}

TEST_F(CatalogOfEndpoints, ListsNewestFirstPageByPage) {
  std::vector<uuid> made;
  for (int i = 0; i < 5; ++i)
    made.insert(made.begin(), make().id);
  store::put_tenant(calm, "other", "");
  store::create_endpoint(calm, "other", "", fields(), {});
  store::delete_endpoint(calm, made[1]);
  made.erase(made.begin() + 1);
  std::vector<uuid> seen;
  store::page where{0, 2};
  do {
    const auto page = store::list_endpoints(calm, "t", where);
    for (const auto& row : page.rows)
      seen.push_back(row.id);
    where.before = page.next;
  } while (where.before != 0);
  EXPECT_EQ(seen, made);
  EXPECT_EQ(store::list_endpoints(calm, {}, {0, 50}).rows.size(), 5u);
}

TEST_F(CatalogOfEndpoints, AreFoundByATypeThatTheyWant) {
  store::put_tenant(calm, "other", "");
  const auto make_for = [&](const char* tenant,
                            std::vector<std::string> types) {
    auto wanted = fields();
    wanted.types = std::move(types);
    return store::create_endpoint(calm, tenant, "", wanted, {})->id;
  };
  const auto exact = make_for("t", {"order.paid"});
  const auto group = make_for("t", {"order.*", "order.paid"});
  make_for("t", {"order.new"});
  const auto all = make_for("other", {"*"});
  store::delete_endpoint(calm, make_for("t", {"*"}));
  const auto found = [&](const std::optional<std::string>& tenant,
                         std::optional<store::health_filter> health = {}) {
    std::vector<uuid> out;
    store::page where{0, 1};
    do {
      const auto page =
          store::list_endpoints(calm, tenant, where, health, "order.paid");
      for (const auto& row : page.rows)
        out.push_back(row.id);
      where.before = page.next;
    } while (where.before != 0);
    return out;
  };
  EXPECT_EQ(found({}), (std::vector{all, group, exact}));
  EXPECT_EQ(found("t"), (std::vector{group, exact}));
  store::operate_endpoint(calm, group, store::health_action::pause, "", {});
  EXPECT_EQ(found({}, store::health_filter::paused), std::vector{group});
  EXPECT_EQ(found("t", store::health_filter::healthy),
            (std::vector{group, exact}));
  EXPECT_EQ(found("other", store::health_filter::paused), std::vector<uuid>{});
}

// H-01
TEST_F(CatalogOfEndpoints, CancelsOpenDeliveriesOnRecordWhenDeleted) {
  const auto gone = make();
  const auto stays = make();
  db("select postrider.publish('t', 'order.a', '{}'::text) "
     "from generate_series(1, 6000)");
  db("update postrider.delivery set attempts = 2, state = 'retrying', "
     "due_at = now() where id = 1");
  EXPECT_TRUE(store::delete_endpoint(calm, gone.id));
  EXPECT_FALSE(store::delete_endpoint(calm, gone.id));
  EXPECT_FALSE(store::find_endpoint(calm, gone.id));
  EXPECT_EQ(count("delivery"), "6000");
  EXPECT_EQ(db.one("select count(*) from postrider.attempt where final and "
                   "not sent and outcome = 'cancelled' "
                   "and reason = 'endpoint_deleted'"),
            "6000");
  EXPECT_EQ(db.one("select number from postrider.attempt where delivery = 1"),
            "2");
  db("select postrider.publish('t', 'order.b', '{}'::text)");
  EXPECT_EQ(count("delivery"), "6001");
  EXPECT_TRUE(store::find_endpoint(calm, stays.id));
}

// H-01: what a driver may have in flight is its own to end.
TEST_F(CatalogOfEndpoints, LeavesToTheDriverWhatMayBeInFlightWhenDeleted) {
  const auto gone = make();
  db("select postrider.publish('t', 'order.a', '{}'::text) "
     "from generate_series(1, 4)");
  db("update postrider.delivery set state = 'retrying', "
     "due_at = now() + interval '1 h' where id = 2");
  db("update postrider.delivery set state = 'retrying', "
     "due_at = now() where id = 3");
  db("update postrider.partition set owner = gen_random_uuid(), "
     "expires_at = now() + interval '1 min'");
  EXPECT_TRUE(store::delete_endpoint(calm, gone.id));
  EXPECT_EQ(db.one("select string_agg(id::text, ' ' order by id) "
                   "from postrider.delivery"),
            "1 3 4");
  EXPECT_EQ(db.one("select outcome from postrider.attempt where delivery = 2"),
            "cancelled");
}

TEST_F(CatalogOfEndpoints, WorksAgainAfterItsConnectionWasCut) {
  make();
  cut("postrider catalog");
  EXPECT_THROW(store::find_tenant(calm, "t"), store::error);
  EXPECT_TRUE(store::find_tenant(calm, "t"));
}
