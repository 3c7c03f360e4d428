#include "tests/store/tenancy.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

using postrider::testing::postgres_server;
using postrider::testing::tenancy;

namespace {

class Receivers : public ::testing::Test, protected tenancy {
protected:
  Receivers() : tenancy{postgres_server::shared().migrated_database()} {
    // 1000 tenants who want everything, in tables of which the planner knows
    // nothing, as they are until somebody analyses them.
    db("alter table postrider.endpoint set (autovacuum_enabled = false);"
       "alter table postrider.subscription set (autovacuum_enabled = false);"
       "insert into postrider.tenant select 'u' || g "
       "from generate_series(1, 1000) g;"
       "insert into postrider.endpoint (public_id, tenant, partition, url) "
       "select gen_random_uuid(), 'u' || (g % 1000 + 1), g % 256, "
       "'https://r.example' from generate_series(1, 3000) g;"
       "insert into postrider.subscription "
       "select tenant, '*', id from postrider.endpoint");
    endpoint({"*", "order.*"});
    endpoint({"order.created"});
    endpoint({"refund.*"});
  }

  /// Rows of endpoints and subscriptions that this reads.
  int rows_read_by(const std::string& statement) {
    db("begin");
    const auto before = rows_read();
    db(statement);
    const auto out = rows_read() - before;
    db("commit");
    return out;
  }

private:
  /// By this connection, since it last told the others.
  int rows_read() {
    return std::stoi(
        db.one("select sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) "
               "from pg_stat_xact_user_tables where schemaname = 'postrider' "
               "and relname in ('endpoint', 'subscription')"));
  }
};

TEST_F(Receivers, OfAnEventAreFoundWithoutALookAtOtherTenants) {
  EXPECT_LE(rows_read_by("select postrider.publish('t', 'order.created', "
                         "'{}'::text)"),
            20);
  EXPECT_EQ(count("delivery"), "2");
  EXPECT_LE(rows_read_by("select count(*) from postrider.publish_batch("
                         "'{t,t}', '{order.created,refund.paid}', "
                         "array['{}', '{}']::bytea[])"),
            40);
  EXPECT_EQ(count("delivery"), "6");
}

} // namespace
