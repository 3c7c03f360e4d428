#include "ingest/judged_ingest.hpp"
#include "ingest/schema/schema_rules.hpp"
#include "tests/api/random_schema.hpp"
#include "tests/api/schema_cases.hpp"
#include "tests/store/sql.hpp"
#include "tests/support/postgres.hpp"

#include <gtest/gtest.h>

#include <map>

namespace postrider {
namespace {

using verdict = std::optional<schema_mismatch>;

std::string shown(const verdict& found) {
  return found ? found->pointer + " | " + found->schema + " | " + found->detail
               : "good";
}

/// The two judges side by side: what a node says, and what `publish` says.
class api_schema_agreement : public ::testing::Test {
protected:
  api_schema_agreement()
      : link_{testing::postgres_server::shared().migrated_database()} {
    // As `publish` has it.
    pqxx::nontransaction{link_}.exec("set search_path = postrider, pg_temp");
  }

  /// Empty where the schema is refused.
  static std::string rules_for(std::string_view schema) {
    api::faults found;
    auto rules = api::rules_of(schema, {}, "", found);
    return found.empty() ? rules : "";
  }

  static verdict by_node(const std::string& rules, std::string_view payload,
                         std::string_view type = "application/json") {
    const auto read = payload_rules::read(rules);
    EXPECT_TRUE(read) << rules;
    return read ? api::judge_payload(*read, payload, type) : verdict{};
  }

  verdict by_database(const std::string& rules, std::string_view payload,
                      std::string_view type = "application/json") {
    pqxx::nontransaction run{link_};
    const auto row = run.exec_params1(
        "select f[1], f[2], f[3] from (select postrider.payload_fault("
        "$1::jsonb, $2, $3) as f) as judged",
        rules, pqxx::binarystring{payload.data(), payload.size()},
        std::string{type});
    if (row[0].is_null())
      return {};
    return schema_mismatch{row[0].c_str(), row[1].c_str(), row[2].c_str()};
  }

  pqxx::connection link_;
};

// S2.63
TEST_F(api_schema_agreement, HoldsForEachKeyword) {
  for (const auto& one : testing::schema_cases()) {
    SCOPED_TRACE(one.schema);
    const auto rules = rules_for(one.schema);
    ASSERT_FALSE(rules.empty());
    const auto both = [&](std::string_view payload, bool good) {
      const auto node = by_node(rules, payload);
      EXPECT_EQ(!node, good) << payload << ": " << shown(node);
      EXPECT_EQ(shown(node), shown(by_database(rules, payload))) << payload;
    };
    for (const auto payload : one.good)
      both(payload, true);
    for (const auto payload : one.bad)
      both(payload, false);
  }
}

TEST_F(api_schema_agreement, HoldsForWhatIsNoJson) {
  const auto rules = rules_for("{}");
  for (const auto* type : {"text/plain", "application/octet-stream",
                           "application/+json", "text/json"}) {
    EXPECT_TRUE(by_node(rules, "{}", type)) << type;
    EXPECT_TRUE(by_database(rules, "{}", type)) << type;
  }
  for (const auto* type :
       {"application/json", "Application/JSON; charset=utf-8",
        "application/cloudevents+json", "application/json ;a=b"}) {
    EXPECT_FALSE(by_node(rules, "{}", type)) << type;
    EXPECT_FALSE(by_database(rules, "{}", type)) << type;
    EXPECT_TRUE(by_node(rules, "{", type)) << type;
    EXPECT_TRUE(by_database(rules, "{", type)) << type;
    EXPECT_TRUE(by_node(rules, "\"\xff\"", type)) << type;
    EXPECT_TRUE(by_database(rules, "\"\xff\"", type)) << type;
  }
}

TEST_F(api_schema_agreement, HoldsForSchemasAndPayloadsByChance) {
  constexpr int schemas = 400;
  std::map<bool, int> verdicts;
  for (unsigned seed = 0; seed < schemas; ++seed) {
    testing::random_schema random{seed};
    const auto schema = random.schema();
    const auto rules = rules_for(schema);
    ASSERT_FALSE(rules.empty()) << schema;
    for (int i = 0; i < 10; ++i) {
      const auto payload = random.payload();
      const auto node = by_node(rules, payload);
      ++verdicts[!node];
      ASSERT_EQ(shown(node), shown(by_database(rules, payload)))
          << "seed " << seed << "\n"
          << schema << "\n"
          << payload;
    }
  }
  // Else they agree on nothing worth a word.
  EXPECT_GT(verdicts[true], schemas);
  EXPECT_GT(verdicts[false], schemas);
}

} // namespace
} // namespace postrider
