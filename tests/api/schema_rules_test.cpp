#include "ingest/judged_ingest.hpp"
#include "ingest/schema/schema_rules.hpp"
#include "tests/api/random_schema.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/shell.hpp"

#include <gtest/gtest.h>

#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

namespace postrider {
namespace {

/// `pointer code` of each fault.
std::vector<std::string>
schema_faults(std::string_view schema,
              const std::vector<std::string>& unchecked = {}) {
  api::faults found;
  api::rules_of(schema, unchecked, "/schema", found);
  std::vector<std::string> out;
  for (const auto& one : found.listed())
    out.push_back(one.pointer + ' ' + std::string{one.code});
  return out;
}

using faults_of_schema = std::vector<std::string>;

struct refused_schema {
  std::string schema;
  faults_of_schema faults;
};

TEST(SchemaRules, RefuseWhatWouldNotBeChecked) {
  const refused_schema all[] = {
      {"1", {"/schema wrong_type"}},
      {R"({"requird":["a"]})", {"/schema/requird unknown_keyword"}},
      {R"({"$schema":"http://json-schema.org/draft-04/schema#"})",
       {"/schema/$schema unknown_draft"}},
      {R"({"$ref":"https://a.example/b"})", {"/schema/$ref remote_reference"}},
      {R"({"$ref":"other.json#/a"})", {"/schema/$ref remote_reference"}},
      {R"({"$ref":"#/definitions/a"})", {"/schema/$ref unknown_reference"}},
      {R"({"$ref":"#"})", {"/schema/$ref endless_reference"}},
      {R"({"type":"text"})", {"/schema/type unknown_type"}},
      {R"({"type":[]})", {"/schema/type wrong_type"}},
      {R"({"minLength":-1,"maxLength":"2"})",
       {"/schema/minLength wrong_type", "/schema/maxLength wrong_type"}},
      {R"({"minimum":"1"})", {"/schema/minimum wrong_type"}},
      {R"({"multipleOf":0})", {"/schema/multipleOf out_of_range"}},
      {R"({"multipleOf":0.1234567891})", {"/schema/multipleOf out_of_range"}},
      {R"-({"pattern":"(?>a)"})-", {"/schema/pattern bad_pattern"}},
      {R"({"patternProperties":{"(":true}})",
       {"/schema/patternProperties/( bad_pattern"}},
      {R"({"format":1})", {"/schema/format wrong_type"}},
      {R"({"required":"a"})", {"/schema/required wrong_type"}},
      {R"({"properties":[]})", {"/schema/properties wrong_type"}},
      {R"({"anyOf":[]})", {"/schema/anyOf wrong_type"}},
      {R"({"const":"\u0000"})", {"/schema/const bad_text"}},
  };
  for (const auto& one : all)
    EXPECT_EQ(schema_faults(one.schema), one.faults) << one.schema;
}

TEST(SchemaRules, PassByWhatTheCallerNames) {
  EXPECT_TRUE(schema_faults(R"({"format":1,"types":true})", {"format", "types"})
                  .empty());
  EXPECT_TRUE(schema_faults(R"({"$ref":"#"})", {"$ref"}).empty());
}

TEST(SchemaRules, AreBounded) {
  std::string deep;
  for (int i = 0; i < 70; ++i)
    deep += R"({"items":)";
  EXPECT_EQ(schema_faults(deep + "{}" + std::string(70, '}')).size(), 1u);
  EXPECT_EQ(schema_faults('"' + std::string(1 << 20, 'a') + '"'),
            faults_of_schema{"/schema too_long"});
  // Twelve to the fourth with each reference written out.
  std::string manifold = R"({"definitions":{"a0":{})";
  for (int i = 1; i <= 4; ++i) {
    const auto before =
        R"({"$ref":"#/definitions/a)" + std::to_string(i - 1) + R"("})";
    manifold += ",\"a" + std::to_string(i) + R"(":{"allOf":[)" + before;
    for (int j = 1; j < 12; ++j)
      manifold += ',' + before;
    manifold += "]}";
  }
  EXPECT_EQ(schema_faults(manifold + R"(},"$ref":"#/definitions/a4"})").size(),
            1u);
}

// Debian's python3-jsonschema says the same of schemas and payloads by chance.
TEST(SchemaRules, MeanWhatAnotherJudgeReads) {
  std::string lines;
  std::string ours;
  for (unsigned seed = 0; seed < 2'000; ++seed) {
    testing::random_schema random{seed + 10'000};
    const auto schema = random.schema();
    api::faults found;
    const auto rules =
        payload_rules::read(api::rules_of(schema, {}, "", found));
    ASSERT_TRUE(found.empty() && rules) << schema;
    for (int i = 0; i < 5; ++i) {
      const auto payload = random.payload();
      lines += '[' + schema + ',' + payload + "]\n";
      ours +=
          api::judge_payload(*rules, payload, "application/json") ? '0' : '1';
    }
  }
  const auto file =
      ::testing::TempDir() + "postrider-schemas-" + std::to_string(::getpid());
  std::ofstream{file} << lines;
  const auto theirs =
      testing::shell(std::string{PYTHON} + " "
                     + testing::source_path("tests/api/judge.py") + " " + file);
  std::remove(file.c_str());
  ASSERT_EQ(theirs.output.size(), ours.size()) << theirs.output;
  std::istringstream each{lines};
  std::string line;
  for (std::size_t i = 0; i < ours.size(); ++i) {
    std::getline(each, line);
    EXPECT_EQ(theirs.output[i], ours[i]) << line;
  }
}

} // namespace
} // namespace postrider
