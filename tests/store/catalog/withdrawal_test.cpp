#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/events/events.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/backlog.hpp"

#include <array>
#include <gtest/gtest.h>

using namespace postrider;
using postrider::testing::backlog;
using store::withdrawal_answer;

namespace {

class Withdrawal : public ::testing::Test,
                   protected postrider::testing::backlog {
protected:
  Withdrawal() { to = endpoint({"*"}); }

  /// Of the only open delivery.
  delivery_ref open() {
    const auto row =
        db("select id, partition, event from postrider.delivery")[0];
    return {row[0].as<std::int64_t>(),
            static_cast<std::uint16_t>(row[1].as<int>()),
            salt_of(*parse_uuid(row[2].c_str()))};
  }
  uuid event() {
    return *parse_uuid(db.one("select max(id::text) from postrider.event"));
  }
  static std::int64_t key(const std::string& text) { return std::stoll(text); }
  std::string ended() {
    return db.one("select string_agg(outcome || ' ' || reason, ',') "
                  "from postrider.attempt where final");
  }

  store::catalog calm{url};
  std::string to;
};

} // namespace

TEST_F(Withdrawal, EndsWhatIsWithNobodyAndTellsTheNodeOfTheRest) {
  publish(1);
  const auto idle = open();
  EXPECT_EQ(store::cancel_delivery(calm, idle), withdrawal_answer::done)
      << "nobody's partition";
  EXPECT_EQ(ended(), "cancelled withdrawn");
  EXPECT_EQ(store::cancel_delivery(calm, idle), withdrawal_answer::wrong_state);
  EXPECT_EQ(store::cancel_delivery(calm, {idle.id, idle.partition, 1}),
            withdrawal_answer::not_found);
  EXPECT_EQ(store::find_delivery(calm, idle)->reason, end_reason::withdrawn);
  EXPECT_EQ(store::retry_delivery(calm, idle), store::retry_answer::scheduled);
  db("delete from postrider.delivery");

  own(1, 1);
  publish(1);
  const auto busy = open();
  EXPECT_EQ(store::cancel_delivery(calm, busy), withdrawal_answer::told);
  EXPECT_EQ(count("delivery"), "1");
  store::reader rows{url};
  EXPECT_EQ(rows.endpoints(std::array{key(to)})[0]->withdrawn,
            std::vector<std::int64_t>{busy.id});
  // A retry that is not due waits in the database alone.
  db("update postrider.delivery set state = 'retrying', "
     "due_at = now() + interval '1 h'");
  EXPECT_EQ(store::cancel_delivery(calm, busy), withdrawal_answer::done);
  publish(1);
  db("update postrider.delivery set state = 'held', due_at = 'infinity'");
  EXPECT_EQ(store::cancel_delivery(calm, open()),
            withdrawal_answer::told_while_waiting)
      << "on its way out";
  db("insert into postrider.endpoint_health (endpoint, partition, paused) "
     "values ("
     + to + ", 7, true)");
  EXPECT_EQ(store::cancel_delivery(calm, open()),
            withdrawal_answer::told_while_waiting)
      << "it may have been in flight at the pause";
}

TEST_F(Withdrawal, WaitsForNoOutcomeThatIsBeingWritten) {
  publish(1);
  const auto one = open();
  postrider::testing::sql other{url};
  other("begin");
  other("select from postrider.delivery for update");
  EXPECT_EQ(store::cancel_delivery(calm, one), withdrawal_answer::told);
  other("rollback");
}

// H-06: nothing of it is left in a table, and nothing is sent of it.
TEST_F(Withdrawal, OfAPayloadLeavesNothingOfIt) {
  endpoint({"*"});
  publish(1, "order.a", R"({"name":"Jane"})");
  db("update postrider.event set headers = '[[\"X-Name\", \"Jane\"]]'");
  db("insert into postrider.attempt (delivery, endpoint, event, duration_ms, "
     "partition, number, status, sent, final, outcome, started_at, response) "
     "select id, endpoint, event, 5, partition, 0, 500, true, false, 'failed', "
     "now(), 'who is Jane?' from postrider.delivery");
  own(1, 1);
  db("update postrider.delivery set state = 'retrying', due_at = "
     "now() + interval '1 h' where endpoint = "
     + to);
  ASSERT_TRUE(store::erase_payload(calm, event()));
  EXPECT_EQ(db.one("select count(*) from postrider.event e where "
                   "e::text like '%Jane%' or e::text like '%4a616e65%'"),
            "0");
  EXPECT_EQ(db.one("select count(*) from postrider.attempt a where "
                   "a::text like '%Jane%'"),
            "0");
  EXPECT_EQ(ended(), "cancelled payload_erased");
  EXPECT_TRUE(store::find_event(calm, event())->erased_at);
  // The node that has the other one hears of it, and can't read it again.
  store::reader rows{url};
  EXPECT_EQ(rows.endpoints(std::array{key(to) + 1})[0]->withdrawn,
            std::vector<std::int64_t>{-open().id});
  const auto erased = rows.events(std::array{event()}).at(event());
  EXPECT_TRUE(erased->erased);
  EXPECT_EQ(*erased->payload, "");
  EXPECT_TRUE(store::erase_payload(calm, event())) << "once more";
  EXPECT_FALSE(store::erase_payload(calm, uuid{}));
}

TEST_F(Withdrawal, OfAPayloadIsFinal) {
  publish(1);
  const auto id = open();
  store::erase_payload(calm, event());
  EXPECT_EQ(store::retry_delivery(calm, id),
            store::retry_answer::event_dropped);
  store::replay_filter again;
  again.which = store::replay_choice::cancelled;
  EXPECT_EQ(store::count_replay(calm, again)->count, 0);
  again.which = store::replay_choice::any;
  EXPECT_EQ(store::count_replay(calm, again)->count, 0);
  // Every node hears of it, to forget what it has in memory.
  store::reader rows{url};
  EXPECT_FALSE(rows.endpoints(std::array{key(to)})[0]->withdrawn.empty());
}
