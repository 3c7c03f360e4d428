#include "store/migrate/migrator.hpp"
#include "store/migrations.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/tenancy.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

namespace postrider::testing {
namespace {

std::string database_with_schema(std::size_t version) {
  auto url = postgres_server::shared().fresh_database();
  sql db{url};
  db("create schema postrider");
  db("create table postrider.migration (number int primary key, "
     "name text not null, checksum text not null, "
     "applied_at timestamptz not null default now())");
  for (const auto& one : store::migrations().first(version)) {
    db(std::string{one.sql});
    db(fmt::format("insert into postrider.migration values ({}, '{}', '{}')",
                   one.number, one.name, one.checksum));
  }
  db("select postrider.make_partitions(1)");
  return url;
}

TEST(Upgrade, ReadsEveryOpenDeliveryOfSchema36) {
  tenancy old{database_with_schema(36)};
  const std::int64_t key = std::stoll(old.endpoint({"*"}));
  old.db("select postrider.publish('t', 'a.b', '{}'::text) "
         "from generate_series(1, 3)");
  old.db("update postrider.delivery set state = 'held', due_at = 'infinity', "
         "attempts = 2 where id = 1");
  old.db("update postrider.delivery set state = 'retrying', due_at = now(), "
         "attempts = 1 where id = 2");

  EXPECT_FALSE(store::migrator{old.url}.up().empty());

  EXPECT_EQ(old.db.one("select max(m.least) <= 36 from postrider.migration m"),
            "t")
      << "older nodes can keep running";
  store::reader reader{old.url};
  std::vector<store::lagging> wanted{{7, key, 0, 10, true}};
  const auto due = reader.read_due(wanted).rows;
  ASSERT_EQ(due.size(), 1U);
  EXPECT_EQ(due[0].id, 2);
  EXPECT_FALSE(due[0].auth_retried);
  const auto waiting = reader.read_lagging(wanted, 3);
  ASSERT_EQ(waiting.size(), 2U);
  EXPECT_EQ(waiting[0].attempts, 2);
  wanted[0].unattempted = true;
  EXPECT_EQ(reader.read_lagging(wanted, 3).at(0).id, 3);
}

} // namespace
} // namespace postrider::testing
