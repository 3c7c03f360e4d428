#include "store/catalog/access/audit.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/health_view.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/history.hpp"
#include "tests/store/sql.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

using namespace postrider;
using postrider::testing::eventually;
using postrider::testing::postgres_server;
using postrider::testing::sql;

namespace {

constexpr const char* fill_sql = R"(
insert into postrider.tenant (id)
select 'u' || g from generate_series(1, 100) g;
insert into postrider.endpoint (public_id, tenant, partition, url, deleted_at)
select gen_random_uuid(), 'u' || (g % 100 + 1), g % 256, 'https://r.example',
       case when g % 2 = 0 then now() end
from generate_series(1, 10000) g;
insert into postrider.subscription (tenant, pattern, endpoint)
select tenant, (array['*', 'order.*', 'refund.*'])[id % 3 + 1], id
from postrider.endpoint where deleted_at is null;
insert into postrider.event (id, tenant, kind, type, content_type, deliveries,
                             payload, first_delivery, last_delivery)
select postrider.uuid_at(now() - (60000 - g) * interval '1 ms'),
       'u' || (g % 100 + 1), 'event', 'order.paid', 'application/json', 1, '{}',
       g, g
from generate_series(1, 60000) g;
insert into postrider.delivery (id, endpoint, stream, deadline, event, size,
                                partition)
select first_delivery, 1 + first_delivery % 10000, 0, now() + '1 h', id, 2,
       first_delivery % 256
from postrider.event where first_delivery > 30000;
insert into postrider.attempt (at, delivery, endpoint, event, duration_ms,
                               partition, number, status, sent, final, outcome,
                               reason, started_at)
select now() - (60000 - first_delivery) * interval '1 ms', first_delivery,
       1 + first_delivery % 10000, id, 5, first_delivery % 256, 0,
       case when bad then 400 else 200 end, true, true,
       case when bad then 'failed' else 'succeeded' end,
       case when bad then 'rejected' end, now()
from (select *, first_delivery % 100 = 0 as bad from postrider.event) v
where first_delivery <= 30000;
insert into postrider.audit_log (actor, action, object, tenant)
select 'key_' || g % 100, 'endpoint.changed', 'ep_' || g, 'u' || g % 100
from generate_series(1, 20000) g;
)";

/// How many rows, or entries of an index, the server has read of big tables.
constexpr const char* read_sql = R"(
with big as (
  select relid, seq_tup_read from pg_stat_user_tables
  where schemaname = 'postrider' and relname ~
    '^(delivery|event|event_2.*|attempt.*|endpoint|subscription|audit_log)$'
)
select (select coalesce(sum(seq_tup_read), 0) from big)
       + (select coalesce(sum(idx_tup_read), 0) from pg_stat_user_indexes
          where relid in (select relid from big)))";

class Lists : public ::testing::Test {
protected:
  /// One for all of them: nothing is changed.
  static const std::string& filled() {
    static const std::string url = [] {
      auto out = postgres_server::shared().migrated_database();
      sql db{out};
      db(fill_sql);
      db("vacuum analyze");
      return out;
    }();
    return url;
  }

  /// That `look` reads so many rows at most, and no table or index whole.
  template <class Look>
  void expect_few(std::int64_t most, std::size_t which, Look look) {
    db("select pg_stat_force_next_flush()"); // what this connection has read
    const auto before = std::stoll(db.one(read_sql));
    {
      store::catalog asks{filled()};
      look(asks);
    }
    // A connection tells its last numbers when it ends.
    EXPECT_TRUE(eventually([&] {
      return db.one("select count(*) from pg_stat_activity where "
                    "datname = current_database() and application_name = "
                    "'postrider catalog'")
             == "0";
    }));
    EXPECT_LE(std::stoll(db.one(read_sql)) - before, most)
        << "filter " << which;
  }

  uuid id_in(const std::string& question) {
    return *parse_uuid(db.one(question));
  }

  sql db{filled()};
  uuid to = id_in("select public_id from postrider.endpoint where id = 7");
  uuid event =
      id_in("select id from postrider.event where last_delivery = 700");
};

// A look at the newest rows of each partition, or at so many as a page may be
// looked for among.
constexpr std::int64_t one_look = 16'000;

} // namespace

TEST_F(Lists, OfDeliveriesReadNoWholeTable) {
  std::vector<store::delivery_filter> all(13);
  all[0].tenant = "u7";
  all[1].endpoint = to;
  all[2].event = event;
  all[3].state = delivery_state::failed;
  all[4].state = delivery_state::held;
  all[5].type = "order.paid";
  all[6].status = {400, 499};
  all[7].error = "http_4xx";
  all[8].state = delivery_state::failed;
  all[8].dead.reason = "rejected";
  all[9].since = store::time_ms{};
  all[10].attempts = 1;
  all[11].endpoint = to;
  all[11].channel = "eu";
  for (std::size_t i = 0; i < all.size(); ++i)
    expect_few(one_look, i,
               [&](auto& db) { store::list_deliveries(db, all[i], {}); });
}

TEST_F(Lists, OfAttemptsReadNoWholeTable) {
  std::vector<store::attempt_filter> all(11);
  all[0].tenant = "u7";
  all[1].endpoint = to;
  all[2].event = event;
  all[3].outcome = "failed";
  all[4].status = {400, 499};
  all[5].error = "http_4xx";
  all[6].reason = "rejected";
  all[7].type = "order.paid";
  all[8].since = store::time_ms{};
  all[9].endpoint = to;
  all[9].channel = "eu";
  for (std::size_t i = 0; i < all.size(); ++i)
    expect_few(one_look, i,
               [&](auto& db) { store::list_attempts(db, all[i], {}, 50); });
}

TEST_F(Lists, OfDeadLettersReadNothingElse) {
  std::vector<store::dead_letter_filter> all(7);
  all[0].tenant = "u7";
  all[1].endpoint = to;
  all[2].error = "http_4xx";
  all[3].reason = "rejected";
  all[4].type = "order.paid";
  all[5].status = {400, 499};
  for (std::size_t i = 0; i < all.size(); ++i)
    expect_few(2'000, i,
               [&](auto& db) { store::summarize_dead_letters(db, all[i]); });
}

TEST_F(Lists, OfEndpointsReadOnePage) {
  using filter = std::optional<store::health_filter>;
  using enum store::health_filter;
  using text = std::optional<std::string>;
  std::size_t number = 0;
  for (const filter& health : {filter{}, filter{healthy}, filter{suspended}})
    for (const text& tenant : {text{}, text{"u7"}})
      for (const text& type : {text{}, text{"order.paid"}})
        expect_few(500, number++, [&](auto& db) {
          store::list_endpoints(db, tenant, {}, health, type);
        });
}

TEST_F(Lists, OfEventsAndChangesReadNoWholeTable) {
  const std::vector<store::event_filter> events{{"u7", "order.paid", {}, {}},
                                                {{}, {}, store::time_ms{}, {}}};
  for (std::size_t i = 0; i < events.size(); ++i)
    expect_few(one_look, i,
               [&](auto& db) { store::list_events(db, events[i], {}, 50); });
  std::vector<store::audit_filter> all(6);
  all[0].actor = "key_7";
  all[1].object = "ep_7";
  all[2].tenant = "u7";
  all[3].action = "endpoint.changed";
  all[4].since = store::time_ms{};
  for (std::size_t i = 0; i < all.size(); ++i)
    expect_few(500, 10 + i,
               [&](auto& db) { store::list_audit_log(db, all[i], {}, 50); });
}
