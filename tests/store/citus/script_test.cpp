#include "store/citus/script.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>
#include <string>

namespace postrider::store::citus {
namespace {

using statement_list = std::vector<std::string_view>;

TEST(CitusScript, DropsEmptyStatementsAndTheCommentsBetweenStatements) {
  EXPECT_EQ(split_statements("-- a;\n one ;; /* b; /* c */ ; */ two -- d"),
            (statement_list{"one", "two"}));
}

TEST(CitusScript, SplitsOnlyBetweenStatements) {
  constexpr std::array<std::string_view, 9> samples{
      "select 'a;''b'",
      R"(select e'\';', 'c\')",
      R"(select "d;""e")",
      "do $$ begin f; end $$",
      "do $g$ select $$;$$; $g$",
      "select $1, a$b$c",
      "select 1 /* ' */ + 2",
      "select 1 -- ;'\n + 2",
      "create rule r as on insert to t do (one; two)"};
  std::mt19937 random{26}; // NOLINT(cert-msc32-c,cert-msc51-cpp)
  for (int round = 0; round < 300; ++round) {
    statement_list expected;
    std::string script;
    for (int count = 0; count < 5; ++count) {
      script += expected.emplace_back(samples.at(random() % samples.size()));
      script += ";\n";
    }
    ASSERT_EQ(split_statements(script), expected) << script;
  }
}

} // namespace
} // namespace postrider::store::citus
