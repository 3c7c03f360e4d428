#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/dead_letters.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/delivery_filter.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/events/events.hpp"
#include "tests/store/backlog.hpp"

#include <atomic>
#include <gtest/gtest.h>
#include <thread>

using namespace postrider;
using postrider::testing::backlog;
using store::dead_letter_action;
using store::dead_letter_filter;

namespace {

class CatalogOfDeadLetters : public ::testing::Test,
                             protected postrider::testing::backlog {
protected:
  CatalogOfDeadLetters() { to = endpoint({"order.*"}); }

  /// Publishes and ends them as the settler would.
  void fail(int count, int status = 400, const std::string& type = "order.a") {
    publish(count, type);
    db(fmt::format(
        "with gone as (delete from postrider.delivery returning *) "
        "insert into postrider.attempt (delivery, endpoint, event, "
        "duration_ms, partition, number, status, sent, final, outcome, "
        "reason, started_at) select id, endpoint, event, 5, partition, "
        "attempts, {}, true, true, 'failed', 'rejected', now() from gone",
        status));
  }
  /// Goes on to the end; how many were treated, and how many left alone.
  std::pair<std::int64_t, std::int64_t>
  treat(store::catalog& with, dead_letter_action action,
        const dead_letter_filter& filter = {}) {
    std::int64_t found = 0;
    store::count_dead_letters(with, filter, -1, found);
    auto from = store::count_dead_letters(with, filter, found, found);
    std::pair<std::int64_t, std::int64_t> out;
    while (from) {
      const auto round = store::treat_dead_letters(with, action, filter, *from);
      out.first += round.done;
      out.second += round.skipped;
      from = round.next;
    }
    return out;
  }
  uuid public_id(const std::string& key) {
    return *parse_uuid(
        db.one("select public_id from postrider.endpoint where id = " + key));
  }

  store::catalog calm{url};
  std::string to;
};

} // namespace

// S4.27, S4.28
TEST_F(CatalogOfDeadLetters, AreCountedByEndpointAndError) {
  const auto other = endpoint({"other.*"});
  fail(3, 400);
  fail(2, 503);
  fail(1, 410);
  fail(4, 503, "other.a");
  const auto all = store::summarize_dead_letters(calm, {});
  EXPECT_EQ(all.count, 10);
  EXPECT_EQ(all.groups, 4);
  ASSERT_EQ(all.first.size(), 4u);
  EXPECT_EQ(all.first[0].count, 4);
  EXPECT_EQ(all.first[0].error, "http_5xx");
  EXPECT_EQ(all.first[0].endpoint, public_id(other));
  dead_letter_filter by;
  by.error = "http_5xx";
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 6);
  by.endpoint = public_id(to);
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 2);
  by.tenant = "nobody";
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 0);
  store::delivery_filter listed;
  listed.state = delivery_state::failed;
  listed.dead.error = "gone_410";
  const auto rows = store::list_deliveries(calm, listed, {}).rows;
  ASSERT_EQ(rows.size(), 1u);
  EXPECT_EQ(rows[0].failure, "gone_410");
}

TEST_F(CatalogOfDeadLetters, AreFoundByTypeStatusAndReason) {
  fail(3, 400, "order.a");
  fail(2, 503, "order.b");
  fail(1, 404, "order.b");
  dead_letter_filter by;
  by.type = "order.b";
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 3);
  by.status = {400, 499};
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 1);
  by.type.reset();
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 4);
  by.reason = "rejected";
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 4);
  by.reason = "exhausted";
  EXPECT_EQ(store::summarize_dead_letters(calm, by).count, 0);
  by = {};
  by.type = "order.b";
  by.status = {503, 503};
  EXPECT_EQ(treat(calm, dead_letter_action::purge, by).first, 2);
  EXPECT_EQ(store::summarize_dead_letters(calm, {}).count, 4);
}

TEST_F(CatalogOfDeadLetters, ArePutBackInChunksAndOnlyThese) {
  fail(1'200, 503);
  fail(30, 400);
  dead_letter_filter by;
  by.error = "http_5xx";
  EXPECT_EQ(treat(calm, dead_letter_action::retry, by),
            (std::pair<std::int64_t, std::int64_t>{1'200, 0}));
  EXPECT_EQ(count("delivery"), "1200");
  EXPECT_EQ(db.one("select concat_ws(' ', min(attempts), max(attempts), "
                   "min(max_attempts), bool_and(due_at <= now()), "
                   "count(distinct state)) from postrider.delivery"),
            "1 1 4 t 1");
  EXPECT_EQ(store::summarize_dead_letters(calm, {}).count, 30);
  EXPECT_EQ(treat(calm, dead_letter_action::retry, by).first, 0);
}

TEST_F(CatalogOfDeadLetters, AreTreatedOnlyWhenTheCountIsTheExpectedOne) {
  fail(3);
  std::int64_t found = 0;
  EXPECT_FALSE(store::count_dead_letters(calm, {}, 2, found));
  EXPECT_EQ(found, 3);
  EXPECT_TRUE(store::count_dead_letters(calm, {}, 3, found));
}

TEST_F(CatalogOfDeadLetters, ThatFailAfterTheCountAreNotTouched) {
  fail(3);
  std::int64_t found = 0;
  const auto from = store::count_dead_letters(calm, {}, 3, found);
  fail(2);
  EXPECT_EQ(
      store::treat_dead_letters(calm, dead_letter_action::purge, {}, *from)
          .done,
      3);
  EXPECT_EQ(store::summarize_dead_letters(calm, {}).count, 2);
}

TEST_F(CatalogOfDeadLetters, ArePurgedWithAllTheirAttemptsButNotTheirEvents) {
  fail(3);
  db("insert into postrider.attempt (delivery, endpoint, event, duration_ms, "
     "partition, number, sent, final, outcome, started_at) select delivery, "
     "endpoint, event, 1, partition, number, true, false, 'failed', now() "
     "from postrider.attempt");
  fail(1, 503);
  dead_letter_filter by;
  by.error = "http_4xx";
  EXPECT_EQ(treat(calm, dead_letter_action::purge, by).first, 3);
  EXPECT_EQ(count("attempt"), "1");
  EXPECT_EQ(count("event"), "4");
}

TEST_F(CatalogOfDeadLetters, OfADeletedEndpointAreLeftAlone) {
  fail(2);
  store::delete_endpoint(calm, public_id(to));
  EXPECT_EQ(treat(calm, dead_letter_action::retry),
            (std::pair<std::int64_t, std::int64_t>{0, 2}));
  EXPECT_EQ(count("delivery"), "0");
}

TEST_F(CatalogOfDeadLetters, WhosePayloadWasErasedAreLeftAlone) {
  fail(3);
  store::erase_payload(calm, *parse_uuid(db.one("select min(id::text) "
                                                "from postrider.event")));
  EXPECT_EQ(treat(calm, dead_letter_action::retry),
            (std::pair<std::int64_t, std::int64_t>{2, 1}));
  EXPECT_EQ(db.one("select count(*) from postrider.delivery d "
                   "join postrider.event e on e.id = d.event "
                   "where e.erased_at is not null"),
            "0");
}

// The new delivery stands for the old one, and is a dead letter if it fails.
TEST_F(CatalogOfDeadLetters, AreNoneAnyMoreOnceTheyWereReplayed) {
  fail(2);
  const auto listed = [&] {
    store::delivery_filter by;
    by.state = delivery_state::failed;
    by.replayed = false;
    std::vector<std::int64_t> out;
    for (const auto& row : store::list_deliveries(calm, by, {}).rows)
      out.push_back(row.id.id);
    return out;
  };
  const auto two = listed();
  ASSERT_EQ(two.size(), 2u);
  db(fmt::format(
      "with made as (insert into postrider.delivery (endpoint, stream, "
      "deadline, event, size, partition) select endpoint, 0, now() + '1 h', "
      "event, 2, partition from postrider.attempt where delivery = {} "
      "returning *) insert into postrider.replayed "
      "select event, endpoint, id from made",
      two[0]));
  EXPECT_EQ(listed(), std::vector{two[1]});
  EXPECT_EQ(store::summarize_dead_letters(calm, {}).count, 1);
  EXPECT_EQ(treat(calm, dead_letter_action::retry).first, 1);
  store::delivery_filter failed;
  failed.state = delivery_state::failed;
  EXPECT_EQ(store::list_deliveries(calm, failed, {}).rows.at(0).id.id, two[0]);
  db("with gone as (delete from postrider.delivery returning *) "
     "insert into postrider.attempt (delivery, endpoint, event, duration_ms, "
     "partition, number, status, sent, final, outcome, reason, started_at) "
     "select id, endpoint, event, 5, partition, attempts, 400, true, true, "
     "'failed', 'rejected', now() from gone");
  EXPECT_EQ(store::summarize_dead_letters(calm, {}).count, 2);
  EXPECT_GT(listed().at(0), two[0]);
}

// LIFE-08: two operators and single retries at once, while what was put back
// is delivered.
TEST_F(CatalogOfDeadLetters, ArePutBackOnceHoweverManyAsk) {
  fail(700);
  std::atomic<std::int64_t> put_back = 0;
  std::atomic<bool> done = false;
  std::thread engine{[&] {
    postrider::testing::sql mine{url};
    while (!done)
      mine("with gone as (delete from postrider.delivery returning *) "
           "insert into postrider.attempt (delivery, endpoint, event, "
           "duration_ms, partition, number, status, sent, final, outcome, "
           "started_at) select id, endpoint, event, 5, partition, attempts, "
           "200, true, true, 'succeeded', now() from gone");
  }};
  std::vector<std::thread> callers;
  for (int i = 0; i < 3; ++i)
    callers.emplace_back([&] {
      store::catalog mine{url};
      put_back += treat(mine, dead_letter_action::retry).first;
    });
  for (auto& one : callers)
    one.join();
  done = true;
  engine.join();
  EXPECT_EQ(put_back, 700);
  EXPECT_EQ(db.one("select count(*) from postrider.attempt "
                   "where outcome = 'succeeded'"),
            std::to_string(700 - std::stoi(count("delivery"))));
  EXPECT_EQ(db.one("select count(*) from (select 1 from postrider.attempt "
                   "where outcome = 'succeeded' group by delivery "
                   "having count(*) > 1) twice"),
            "0");
}
