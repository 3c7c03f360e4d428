#include "node/throttle_reporter.hpp"

#include "store/catalog/tenants/throttles.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::node_of;

namespace {

class ThrottleReporter : public ::testing::Test,
                         protected postrider::testing::backlog {
protected:
  ThrottleReporter() { join(1); }

  void join(std::uint8_t node) {
    id = node_of(node);
    db(fmt::format("insert into postrider.node (id, name, lease_ms) "
                   "values ('{}', 'n{}', 600000)",
                   to_string(*id), node));
  }
  void note(const std::string& tenant) {
    board.note(tenant, shared_resource::filters, now);
  }
  /// 30 s is the longest pause between two writes.
  void report_later() { reporter.report(now += 30s); }
  std::string listed() {
    std::string out;
    for (const auto& row : store::list_throttles(reader))
      out += fmt::format("{} {} {};", row.tenant, row.resource, row.node);
    return out;
  }

  throttle_board board;
  throttle_board::time_point now;
  std::optional<uuid> id;
  std::vector<std::string> lines;
  store::catalog reader{url};
  app::throttle_reporter reporter{
      board, url, [this] { return id; },
      [this](actors::level, std::string_view, std::string text) {
        lines.push_back(std::move(text));
      }};
};

} // namespace

TEST_F(ThrottleReporter, ListsAndLogsAnEntryOnceUntilItEnds) {
  note("acme");
  report_later();
  EXPECT_EQ(listed(), "acme filters n1;");
  const auto version = "select concat(xmin, ' ', ctid) from postrider.throttle "
                       "where tenant = 'acme'";
  const auto first = db.one(version);
  EXPECT_EQ(db.one("select since <= now() - interval '30 s' "
                   "from postrider.throttle"),
            "t");
  note("acme");
  note("other");
  report_later();
  EXPECT_EQ(listed(), "acme filters n1;other filters n1;");
  EXPECT_EQ(db.one(version), first);
  report_later();
  EXPECT_EQ(listed(), "");
  ASSERT_EQ(lines.size(), 2u);
  EXPECT_TRUE(lines[0].starts_with("tenant acme is over its share of filters"));
}

TEST_F(ThrottleReporter, UsesTheDatabaseOnlyForAChange) {
  db("alter table postrider.throttle rename to away");
  report_later();
  EXPECT_TRUE(lines.empty());
  db("alter table postrider.away rename to throttle");
  note("acme");
  report_later();
  db("alter table postrider.throttle rename to away");
  note("acme");
  report_later();
  EXPECT_EQ(lines.size(), 1u);
}

TEST_F(ThrottleReporter, RepeatsAFailedWriteAndWarnsOnce) {
  db("alter table postrider.throttle rename to away");
  for (int i = 0; i < 2; ++i) {
    note("acme");
    report_later();
  }
  ASSERT_EQ(lines.size(), 2u);
  EXPECT_NE(lines[1].find("out of date"), std::string::npos);
  db("alter table postrider.away rename to throttle");
  note("acme");
  report_later();
  EXPECT_EQ(listed(), "acme filters n1;");
}

TEST_F(ThrottleReporter, LeavesNothingOfANodeThatIsGone) {
  note("acme");
  report_later();
  db("update postrider.node set heartbeat_at = now() - interval '1 h'");
  EXPECT_EQ(listed(), "");
  db("delete from postrider.node");
  join(2);
  note("acme");
  report_later();
  EXPECT_EQ(listed(), "acme filters n2;");
  EXPECT_EQ(db.one("select count(*) from postrider.throttle"), "1");
}

TEST_F(ThrottleReporter, LogsOnlyTheFirstOfManyEntries) {
  for (int i = 0; i < 25; ++i)
    note(std::to_string(i));
  report_later();
  ASSERT_EQ(lines.size(), app::throttle_reporter::max_lines + 1);
  EXPECT_TRUE(lines.back().starts_with("15 more"));
  EXPECT_EQ(store::list_throttles(reader).size(), 25u);
}
