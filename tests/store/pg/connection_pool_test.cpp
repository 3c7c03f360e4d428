#include "store/connection_pool.hpp"
#include "store/error.hpp"
#include "store/pg/pg.hpp"
#include "store/pg/session.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <future>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

class ConnectionPool : public ::testing::Test, protected backlog {
protected:
  static std::string ask(store::session& link, const std::string& what) {
    return link.execute("select " + what)[0][0].c_str();
  }

  std::shared_ptr<store::connection_pool> pool =
      store::connection_pool::make(1);
  store::database where = store::database{url}.pooled_in(pool);
};

TEST_F(ConnectionPool, SessionsShareAConnectionUnderTheirOwnSettings) {
  store::session first{where, "first"};
  where.lock_timeout = 123ms;
  store::session second{where, "second"};
  const auto backend = ask(first, "pg_backend_pid()");
  EXPECT_EQ(ask(second, "pg_backend_pid()"), backend);
  const std::string settings = "current_setting('application_name') || "
                               "current_setting('lock_timeout')";
  EXPECT_EQ(ask(second, settings), "second123ms");
  EXPECT_EQ(ask(first, settings), "first5s");
}

TEST_F(ConnectionPool, NoUserGetsAnothersPlannerSettings) {
  constexpr store::pg::statement settings{
      "settings", "select current_setting('enable_seqscan') || "
                  "current_setting('enable_sort') || pg_backend_pid()"};
  store::pg::connection first{where, {"first", {"set enable_seqscan = off"}}};
  store::pg::connection second{where, {"second", {"set enable_sort = off"}}};
  const std::string seen{first.run(settings, {}).bytes(0, 0)};
  ASSERT_TRUE(seen.starts_with("offon")) << seen;
  EXPECT_EQ(second.run(settings, {}).bytes(0, 0), "onoff" + seen.substr(5));
  EXPECT_EQ(first.run(settings, {}).bytes(0, 0), seen);
  EXPECT_EQ(first.opened(), 1u);
}

TEST_F(ConnectionPool, AKeptConnectionIsNotSharedAndASpareOneCloses) {
  store::session keeper{where, "pooled"};
  store::session other{where, "pooled"};
  keeper.keep_connection(true);
  const auto backend = ask(keeper, "pg_backend_pid()");
  EXPECT_NE(ask(other, "pg_backend_pid()"), backend);
  keeper.keep_connection(false);
  EXPECT_EQ(ask(keeper, "pg_backend_pid()"), backend);

  store::connection_pool::close_idle(std::chrono::steady_clock::now() + 1h);
  EXPECT_TRUE(eventually([&] {
    return db.one(
               "select string_agg(pid::text, ' ') from pg_stat_activity where "
               "application_name = 'pooled' and datname = current_database()")
           == backend;
  }));
}

TEST_F(ConnectionPool, ARefusedUserWaitsForTheConnectionOfAnother) {
  store::session first{where, "first"};
  where.url = "host=/nonexistent";
  store::session refused{where, "refused"};
  EXPECT_THROW(ask(refused, "1"), store::error);
  std::future<std::string> backend;
  first.run([&](store::transaction&) {
    backend = std::async(std::launch::async,
                         [&] { return ask(refused, "pg_backend_pid()"); });
    backend.wait_for(100ms);
  });
  const auto shared = backend.get();
  EXPECT_EQ(ask(first, "pg_backend_pid()"), shared);
}

} // namespace
} // namespace postrider::testing
