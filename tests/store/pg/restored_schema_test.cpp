#include "store/error.hpp"
#include "store/history/history_watch.hpp"
#include "store/pg/pg.hpp"
#include "tests/store/sql.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

#include <future>
#include <memory>
#include <string>

namespace postrider::testing {

namespace {

class RestoredSchema : public ::testing::Test {
protected:
  void SetUp() override {
    // A function takes its locks after the statement has begun.
    db("create table postrider.written ();"
       "create function public.write() returns void language plpgsql "
       "as 'begin insert into postrider.written default values; end'");
    store::history_watch::of(where)->join(where);
    ASSERT_EQ(write(), "");
  }

  static store::database watched() {
    store::database out{postgres_server::shared().migrated_database()};
    out.lock_timeout = out.statement_timeout;
    out.history =
        std::make_shared<store::history_watch>(store::history_watch::options{});
    return out;
  }

  /// Replaces the tables by copies, as a restore does.
  void replace_tables() {
    for (const std::string table : {"migration", "written"}) {
      db("create table postrider.copy as table postrider." + table);
      db("drop table postrider." + table + " cascade");
      db("alter table postrider.copy rename to " + table);
    }
  }

  /// Returns the error's message, if any.
  std::string write() {
    try {
      link.run({"write", "select public.write()"}, {});
      return "";
    } catch (const store::error& fault) {
      return fault.what();
    }
  }

  std::string rows() {
    return db.one("select count(*) from postrider.written");
  }

  store::database where = watched();
  sql db{where.url};
  store::pg::connection link{where, {}};
};

} // namespace

TEST_F(RestoredSchema, EndsTheHistoryAtTheNextStatement) {
  replace_tables();
  EXPECT_EQ(write(), store::history_changed_error().what());
  EXPECT_TRUE(where.history->has_ended());
  EXPECT_EQ(rows(), "1");
}

TEST_F(RestoredSchema, RollsBackAStatementThatWaitedForIt) {
  db("begin");
  replace_tables();
  auto result = std::async(std::launch::async, [this] { return write(); });
  EXPECT_TRUE(eventually([this] {
    return !db("select from pg_locks where not granted "
               "and pg_backend_pid() = any(pg_blocking_pids(pid))")
                .empty();
  }));
  db("commit");
  EXPECT_EQ(result.get(), store::history_changed_error().what());
  EXPECT_EQ(rows(), "1");
}

TEST_F(RestoredSchema, IsNotConfusedWithAMigrationOrMaintenance) {
  db("vacuum full postrider.migration");
  EXPECT_EQ(write(), "");
  db("begin; alter table postrider.migration add column extra int");
  EXPECT_EQ(write(), "");
  db("commit");
  EXPECT_EQ(write(), "");
  EXPECT_EQ(link.opened(), 1U);
}

} // namespace postrider::testing
