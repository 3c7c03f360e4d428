#include "store/migrate/migrator.hpp"
#include "tests/citus/cluster.hpp"

#include <gtest/gtest.h>

namespace postrider::testing {
namespace {

TEST(CitusMigration, ALaterOneReachesEveryShardAndWorker) {
  citus_cluster cluster;
  std::vector all(store::migrations().begin(), store::migrations().end());
  const auto next = static_cast<int>(all.size()) + 1;
  all.push_back({next, "column", "1", R"(
    alter table postrider.delivery add note text default 'a;b';
    alter table postrider.attempt add note text;
    alter table postrider.endpoint add note text;
    create function postrider.notes(endpoint bigint) returns setof text
    language sql stable as $$
      select d.note || /*plain*/ 'plain' /*end*/ /*citus: 'citus' */
      from postrider.delivery as d where d.endpoint = $1
    $$;)"});
  all.push_back({next + 1, "index", "2",
                 "create index delivery_note on postrider.delivery (note);"});
  store::migrator schema{cluster.url(), [](const std::string&) {}};
  EXPECT_EQ(schema.up({std::chrono::seconds{60}}, all).size(), 2U);

  cluster.sql("insert into postrider.tenant (id) values ('t');"
              "insert into postrider.endpoint (public_id, tenant, url, "
              "partition) values (gen_random_uuid(), 't', 'http://x/', 7);"
              "insert into postrider.subscription values ('t', '*', 1);"
              "select postrider.publish('t', 'a', '1')");
  EXPECT_EQ(first_value(cluster.worker(1).url("postgres"),
                        "select postrider.notes(1)"),
            "a;bcitus");
  EXPECT_EQ(cluster.sql(R"(
    select sum(result::int) from run_command_on_shards('postrider.delivery', $$
      select count(*) from pg_index where indrelid = '%s'::regclass
        and indisvalid and indexrelid::regclass::text ~ 'delivery_note'$$))"),
            "6");
  EXPECT_EQ(cluster.sql("select state from postrider.delivery_status"),
            "queued");
}

} // namespace
} // namespace postrider::testing
