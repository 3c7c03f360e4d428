#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/delivery_query.hpp"
#include "store/queue/settler.hpp"
#include "tests/store/backlog.hpp"
#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <future>
#include <thread>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::backlog;
using postrider::testing::node_of;
using store::delivery_filter;

namespace {

using ids = std::vector<std::int64_t>;

class CatalogFilters : public ::testing::Test,
                       protected postrider::testing::backlog {
protected:
  CatalogFilters() { own(1, 1); }

  void settle(std::int64_t id, delivery_state state, int status,
              attempt_error error = attempt_error::none) {
    auto batch = settlements(state);
    std::erase_if(batch, [&](const auto& one) { return one.delivery != id; });
    batch.at(0).status = status;
    if (status == 0)
      batch[0].status.reset();
    batch[0].error = error;
    batch[0].wait = 1h;
    if (state == delivery_state::failed)
      batch[0].reason = end_reason::exhausted;
    ASSERT_TRUE(writer.settle(batch).hit.at(0));
  }
  /// All pages of two rows.
  ids listed(const delivery_filter& filter) {
    ids out;
    store::page where{0, 2};
    do {
      const auto page = store::list_deliveries(calm, filter, where);
      EXPECT_LE(page.rows.size(), 2u);
      for (const auto& row : page.rows)
        out.push_back(row.id.id);
      where.before = page.next;
    } while (where.before != 0);
    return out;
  }
  /// Follows the cursor, since a slow search returns a short page.
  ids attempts_from(const store::attempt_filter& filter,
                    std::optional<store::attempt_key> from = {}) {
    ids out;
    do {
      const auto page = store::list_attempts(calm, filter, from, 1);
      for (const auto& row : page.rows)
        out.push_back(row.delivery.id);
      from = page.next;
    } while (from);
    return out;
  }
  /// Blocks `search` for longer than its time limit of 250 ms.
  auto delayed(auto search) {
    pqxx::connection link{url};
    pqxx::work blocker{link};
    blocker.exec("lock table postrider.attempt");
    auto page = std::async(std::launch::async, search);
    EXPECT_TRUE(postrider::testing::eventually([&] {
      const auto waiting =
          blocker.exec("select 1 from pg_locks where not granted "
                       "and pg_backend_pid() = any (pg_blocking_pids(pid))");
      return !waiting.empty();
    }));
    std::this_thread::sleep_for(260ms);
    blocker.commit();
    return page.get();
  }
  store::time_ms accepted(std::int64_t id) {
    return time_of(
        store::list_deliveries(calm, {}, {id + 1, 1}).rows.at(0).event);
  }

  store::settler writer{url, node_of(1), "first"};
  store::catalog calm{url};
};

} // namespace

TEST_F(CatalogFilters, FindDeliveriesByWhatBecameOfThem) {
  endpoint({"*"});
  publish(3, "order.new");  // 1 2 3
  publish(3, "order.paid"); // 4 5 6
  settle(1, delivery_state::succeeded, 204);
  settle(2, delivery_state::retrying, 503);
  settle(3, delivery_state::failed, 400);
  settle(4, delivery_state::retrying, 0, attempt_error::timeout_response);
  settle(5, delivery_state::retrying, 500);
  settle(5, delivery_state::failed, 502);
  delivery_filter by;
  by.type = "order.paid";
  EXPECT_EQ(listed(by), (ids{6, 5, 4}));
  by = {};
  by.status = {500, 599};
  EXPECT_EQ(listed(by), (ids{5, 2}));
  by.status = {204, 204};
  EXPECT_EQ(listed(by), ids{1});
  by = {};
  by.error = "timeout_response";
  EXPECT_EQ(listed(by), ids{4});
  by.error = "http_5xx";
  EXPECT_EQ(listed(by), (ids{5, 2}));
  by.state = delivery_state::retrying;
  EXPECT_EQ(listed(by), ids{2});
  by.tenant = "t";
  EXPECT_EQ(listed(by), ids{2});
  by = {};
  by.dead.reason = "exhausted";
  EXPECT_EQ(listed(by), (ids{5, 3}));
  by.state = delivery_state::queued;
  EXPECT_EQ(listed(by), ids{});
  by = {};
  by.attempts = 2;
  EXPECT_EQ(listed(by), ids{5});
  by.attempts = 1;
  EXPECT_EQ(listed(by), (ids{5, 4, 3, 2, 1}));
  by.attempts = 0;
  EXPECT_EQ(listed(by), (ids{6, 5, 4, 3, 2, 1}));
}

TEST_F(CatalogFilters, FindDeliveriesByTheTimeOfTheirEvents) {
  endpoint({"*"});
  publish(9);
  // An hour between any two.
  db("update postrider.delivery set event = (substr(postrider.uuid_at("
     "now() - (10 - id) * interval '1 h')::text, 1, 14) || "
     "substr(event::text, 15))::uuid");
  delivery_filter by;
  by.since = accepted(4);
  EXPECT_EQ(listed(by), (ids{9, 8, 7, 6, 5, 4}));
  by.until = accepted(7);
  EXPECT_EQ(listed(by), (ids{6, 5, 4}));
  by.since.reset();
  EXPECT_EQ(listed(by), (ids{6, 5, 4, 3, 2, 1}));
}

// Whatever is asked for: an index leads there, and nothing reads a whole table.
TEST_F(CatalogFilters, ScanNoTable) {
  endpoint({"*"});
  // The search reads an event's time from its id, and ends at an old one.
  db("insert into postrider.delivery (endpoint, stream, deadline, event, size, "
     "partition) select 1, 0, now(), (left(postrider.uuid_at(now())::text, 24) "
     "|| lpad(to_hex(g), 12, '0'))::uuid, 1, g % 256 "
     "from generate_series(1, 60000) g");
  db("vacuum analyze postrider.delivery");
  const delivery_filter base;
  std::vector<delivery_filter> all(12);
  all[0].tenant = "t";
  all[1].endpoint =
      *parse_uuid(db.one("select public_id from postrider.endpoint"));
  all[2].event =
      *parse_uuid(db.one("select event from postrider.delivery limit 1"));
  all[3].state = delivery_state::retrying;
  all[4].state = delivery_state::failed;
  all[5].state = delivery_state::held;
  all[6].type = "order.paid";
  all[7].status = {500, 599};
  all[8].error = "http_5xx";
  all[9].attempts = 3;
  all[10].since = store::time_ms{};
  all[11].until = store::time_ms{1h};
  pqxx::connection link{url};
  for (const auto& filter : all)
    for (const std::int64_t from : {0, 50'000}) {
      store::statement_cache statements;
      store::transaction work{link, false, statements};
      std::string plan;
      for (const auto& row :
           store::delivery_query{filter, {60'000, 50}, from}.explain(work))
        plan += row[0].as<std::string>() + "\n";
      EXPECT_EQ(plan.find("Seq Scan on delivery"), std::string::npos) << plan;
      EXPECT_EQ(plan.find("Seq Scan on attempt"), std::string::npos) << plan;
      EXPECT_EQ(plan.find("Seq Scan on event"), std::string::npos) << plan;
      EXPECT_EQ(plan.find("Bitmap"), std::string::npos) << plan;
    }
  // Filters without an index stop at the time limit, with a cursor, after the
  // first 28,000 ids.
  for (std::size_t i = 6; i <= 9; ++i) {
    const auto page =
        delayed([&] { return store::list_deliveries(calm, all[i], {}); });
    EXPECT_EQ(page.next, 32'001) << i;
  }
}

TEST_F(CatalogFilters, FindAttemptsByWhatTheyCameTo) {
  endpoint({"*"});
  publish(4);
  settle(1, delivery_state::succeeded, 200);
  settle(2, delivery_state::retrying, 503);
  settle(3, delivery_state::failed, 410);
  settle(4, delivery_state::retrying, 0, attempt_error::connect_refused);
  store::attempt_filter by;
  by.status = {200, 299};
  EXPECT_EQ(attempts_from(by), ids{1});
  by.status = {400, 599};
  EXPECT_EQ(attempts_from(by), (ids{3, 2}));
  by = {};
  by.error = "connect_refused";
  EXPECT_EQ(attempts_from(by), ids{4});
  by.tenant = "t";
  EXPECT_EQ(attempts_from(by), ids{4});
  by.tenant = "u";
  EXPECT_EQ(attempts_from(by), ids{});
  by = {};
  by.tenant = "t";
  EXPECT_EQ(attempts_from(by), (ids{4, 3, 2, 1}));
  by.reason = "exhausted";
  EXPECT_EQ(attempts_from(by), ids{3});
  by = {};
  by.type = "order.created";
  EXPECT_EQ(attempts_from(by), (ids{4, 3, 2, 1}));
  by.type = "order.paid";
  EXPECT_EQ(attempts_from(by), ids{});
}

TEST_F(CatalogFilters, FindTheAttemptsOfAnEventWithThoseOfItsReplays) {
  endpoint({"*"});
  publish(3);
  const auto event =
      db.one("select event from postrider.delivery where id = 2");
  db(fmt::format("with made as (insert into postrider.delivery (endpoint, "
                 "stream, deadline, event, size, partition) select endpoint, "
                 "stream, deadline, event, size, partition "
                 "from postrider.delivery where event = '{}' returning *) "
                 "insert into postrider.replayed "
                 "select event, endpoint, id from made",
                 event));
  for (const auto id : {1, 2, 3, 4})
    settle(id, delivery_state::succeeded, 200);
  store::attempt_filter by;
  by.event = parse_uuid(event);
  ids out;
  for (const auto& row : store::list_attempts(calm, by, {}, 10).rows)
    out.push_back(row.delivery.id);
  EXPECT_EQ(out, (ids{4, 2}));
}

// More than are looked at in one go lie in between.
TEST_F(CatalogFilters, FindARareAttemptBehindManyOthers) {
  const auto to = endpoint({"*"});
  db("insert into postrider.attempt (at, delivery, endpoint, event, "
     "duration_ms, partition, number, status, sent, final, outcome, "
     "started_at) select now() - g * interval '1 ms', g, "
     + to
     + ", gen_random_uuid(), 5, 7, 0, case when g % 6000 = 0 then 202 else 200 "
       "end, true, true, 'succeeded', now() from generate_series(1, 13000) g");
  store::attempt_filter by;
  by.status = {202, 202};
  EXPECT_EQ(attempts_from(by), (ids{6000, 12000}));

  const auto cut_short =
      delayed([&] { return store::list_attempts(calm, by, {}, 10); });
  EXPECT_TRUE(cut_short.rows.empty());
  ASSERT_TRUE(cut_short.next);
  EXPECT_EQ(attempts_from(by, cut_short.next), (ids{6000, 12000}));
}
