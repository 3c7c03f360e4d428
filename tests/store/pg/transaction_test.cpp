#include "store/pg/transaction.hpp"

#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

namespace postrider::testing {
namespace {

TEST(Transaction, ExpandsMarkersOnlyOnADistributedDatabase) {
  pqxx::connection link{postgres_server::shared().migrated_database()};
  for (const bool distributed : {false, true}) {
    store::statement_cache statements;
    store::transaction work{link, distributed, statements};
    const std::string value = "select /*plain*/ 0 /*end*/ /*citus: 1 */";
    const auto none =
        "select where (" + value + (distributed ? ") = 0" : ") = 1");
    EXPECT_EQ(work.exec(value)[0][0].as<bool>(), distributed);
    EXPECT_EQ(work.exec1(value)[0].as<bool>(), distributed);
    EXPECT_NO_THROW(work.exec0(none));
    EXPECT_EQ(work.exec_params(value + "+ $1", 0)[0][0].as<bool>(),
              distributed);
    EXPECT_EQ(work.exec_params1(value + "+ $1", 0)[0].as<bool>(), distributed);
    EXPECT_NO_THROW(work.exec_params0(none + "+ $1", 0));
  }
}

TEST(Transaction, KeepsMarkersInQuotedText) {
  pqxx::connection link{postgres_server::shared().migrated_database()};
  store::statement_cache statements;
  store::transaction work{link, true, statements};
  for (const std::string text :
       {"/*plain*/ a /*end*/", "/*citus:", "*/", "'*'\\**"})
    EXPECT_EQ(
        work.exec1("select /*citus: " + work.quote(text) + " */")[0].c_str(),
        text);
}

} // namespace
} // namespace postrider::testing
