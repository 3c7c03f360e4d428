#include "tests/store/tenancy.hpp"
#include "tests/support/postgres.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

using postrider::testing::postgres_server;
using postrider::testing::tenancy;

namespace {

class PublishSchema : public ::testing::Test, protected tenancy {
protected:
  PublishSchema() : tenancy{postgres_server::shared().migrated_database()} {
    endpoint({"*"});
    db("create table orders (id int)");
  }

  // A type whose payload has to be an object with a number `total`.
  void type(const std::string& validate) {
    db(fmt::format(
        "insert into postrider.event_type "
        "(name, validate, schema, rules, version) values ('a.b', '{}', 'true', "
        R"('[["property", ["total", [["type", ["number"], )"
        R"("/properties/total/type", "must be a number"]]], "", ""]]', 0))",
        validate));
  }

  std::string publish(const std::string& payload,
                      const std::string& more = "") {
    return db.state_of(fmt::format(
        "select postrider.publish('t', 'a.b', '{}'{})", payload, more));
  }
};

} // namespace

// S2.23: the error is the producer's, and so is the rollback.
TEST_F(PublishSchema, RollsTheProducersTransactionBack) {
  type("reject");
  db("begin");
  db("insert into orders values (1)");
  EXPECT_EQ(publish(R"({"total": 1})"), "");
  EXPECT_EQ(publish(R"({"total": "1"})"), "23514");
  EXPECT_NE(db.message().find("postrider: payload: /total must be a number"),
            std::string::npos)
      << db.message();
  EXPECT_NE(db.message().find("/properties/total/type"), std::string::npos);
  db("commit"); // which PostgreSQL turns into a rollback
  EXPECT_EQ(db.one("select count(*) from orders"), "0");
  EXPECT_EQ(count("event"), "0");
  EXPECT_EQ(count("delivery"), "0");
}

TEST_F(PublishSchema, NamesTheEventOfABatchAndKeepsNone) {
  type("reject");
  const auto batch = [&](const std::string& last) {
    return db.state_of(fmt::format(
        "select * from postrider.publish_batch(array['t','t','t'], "
        "array['a.b','other','a.b'], array['{{\"total\":1}}', '1', '{}']"
        "::bytea[])",
        last));
  };
  EXPECT_EQ(batch(R"({"total":""})"), "23514");
  EXPECT_NE(db.message().find("event 3: payload: /total"), std::string::npos)
      << db.message();
  EXPECT_EQ(count("event"), "0");
  EXPECT_EQ(batch("{}"), "");
  EXPECT_EQ(count("event"), "3");
}

TEST_F(PublishSchema, WarnsOrLooksAway) {
  type("warn");
  EXPECT_EQ(publish(R"({"total": "1"})"), "");
  db("update postrider.event_type set validate = 'off'");
  EXPECT_EQ(publish(R"({"total": "1"})"), "");
  db("update postrider.event_type set validate = 'reject'");
  EXPECT_EQ(publish(R"({"total": "1"})"), "23514");
  EXPECT_EQ(publish("{}", ", content_type => 'text/plain'"), "23514");
  EXPECT_EQ(count("event"), "2");
}

// Settings that SQL puts there by itself are refused, or change nothing.
TEST_F(PublishSchema, KeepsTheTableInOrder) {
  const auto add = [&](const std::string& columns, const std::string& values) {
    return db.state_of(fmt::format("insert into postrider.event_type ({}) "
                                   "values ({})",
                                   columns, values));
  };
  EXPECT_EQ(add("name, version", "'a b', 0"), "23514");
  EXPECT_EQ(add("name, validate, version", "'a', 'reject', 0"), "23514");
  EXPECT_EQ(add("name, schema, version", "'a', '{}', 0"), "23514");
  EXPECT_EQ(add("name, version", "'a', 0"), "");
  const auto first = db.one("select version from postrider.event_type");
  db("update postrider.event_type set description = 'x', version = 0");
  EXPECT_GT(std::stoi(db.one("select version from postrider.event_type")),
            std::stoi(first));
  db("truncate postrider.event_type");
  EXPECT_GT(std::stoi(db.one(
                "select generation from postrider.event_type_generation")),
            std::stoi(first) + 1);
}

TEST_F(PublishSchema, IsNotTheProducersToChange) {
  db("set role postrider_producer");
  EXPECT_EQ(db.state_of("select * from postrider.event_type"), "42501");
  EXPECT_EQ(db.state_of("select postrider.schema_fault('[]', '1')"), "42501");
  EXPECT_EQ(publish("{}"), "");
  db("reset role");
}
