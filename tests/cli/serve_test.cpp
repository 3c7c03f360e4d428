#include "api/api_client.hpp"
#include "cli/client/json_text.hpp"
#include "cli/dev/demo_screen.hpp"
#include "node/process/child.hpp"
#include "node/process/exit_code.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/program.hpp"

#include <gtest/gtest.h>

#include <csignal>

namespace postrider {

using namespace std::chrono_literals;
using testing::temporary_folder;

std::string content(const std::filesystem::path& file) {
  std::ifstream stream{file};
  return {std::istreambuf_iterator<char>{stream}, {}};
}

// The whole of the first command in the README, without the building.
TEST(Dev, DeliversEverythingInOrderAndReports) {
  const auto done = testing::postrider(
      {"dev", "--for", "3s", "--rate", "100", "--drain", "60s"});
  EXPECT_EQ(done.status, app::exit_done) << done.output;
  EXPECT_NE(done.output.find("nothing lost"), std::string::npos);
  EXPECT_NE(done.output.find("in order     yes"), std::string::npos);
  EXPECT_NE(done.output.find("signatures   all good"), std::string::npos);
}

TEST(Dev, ReportsAndRemovesItsFolderAtTheFirstSignal) {
  const temporary_folder here;
  const auto log = here.path() / "log";
  app::child running{
      {.arguments = {testing::postrider_binary(), "dev", "--drain", "60s"},
       .log = log.string()}};
  ASSERT_TRUE(testing::eventually(
      [&] {
        return content(log).find("Press Ctrl-C to stop") != std::string::npos;
      },
      60s))
      << content(log);
  ASSERT_FALSE(running.status()) << content(log);
  running.signal(SIGINT);
  EXPECT_EQ(running.wait(), app::exit_done) << content(log);
  const auto text = content(log);
  EXPECT_NE(text.find("report"), std::string::npos);
  const auto at = text.find("bearer key in ") + 14;
  const std::filesystem::path key{text.substr(at, text.find('\n', at) - at)};
  EXPECT_EQ(key.filename(), "api.key");
  EXPECT_FALSE(std::filesystem::exists(key.parent_path()));
}

TEST(Dev, FailsWhenADeliveryIsStillHeldAtTheEnd) {
  const temporary_folder here;
  const auto log = here.path() / "log";
  app::child running{{.arguments = {testing::postrider_binary(), "dev",
                                    "--rate", "0", "--drain", "1s"},
                      .log = log.string()}};
  const auto printed = [&](const char* text) {
    return content(log).find(text) != std::string::npos;
  };
  ASSERT_TRUE(
      testing::eventually([&] { return printed("Ctrl-C to stop"); }, 60s));
  const auto word_after = [text = content(log)](const std::string& label) {
    const auto at =
        text.find_first_not_of(' ', text.find(label) + label.size());
    return text.substr(at, text.find_first_of(" \n", at) - at);
  };
  std::string key;
  std::ifstream{word_after("bearer key in")} >> key;
  app::api_client api{word_after("  API"), key};
  const auto created =
      api.post("/v1/endpoints", R"({"tenant":"demo","types":["*"],"url":")"
                                    + word_after("  receiver") + "\"}");
  const auto id = app::json_member(created.body, "id");
  ASSERT_EQ(api.post("/v1/endpoints/" + id + "/pause", "{}").status, 200);
  const auto* event = R"({"tenant":"demo","type":"a.b","payload":1})";
  ASSERT_EQ(api.post("/v1/events", event).status, 201);
  running.signal(SIGINT);
  EXPECT_EQ(running.wait(), app::exit_not_met) << content(log);
  EXPECT_TRUE(printed("still queued, retrying or held"));
  EXPECT_FALSE(printed("nothing lost"));
}

TEST(Dev, ReportsWhyARunFailed) {
  const std::pair<app::demo_result, const char*> cases[] = {
      {{.totals = {.expected = 9, .delivered = 7}}, "2 of 9 undelivered"},
      {{.totals = {}, .all_accepted = false}, "did not accept"},
      {{.totals = {}, .clean_shutdown = false}, "did not shut down"}};
  for (const auto& [result, reason] : cases) {
    EXPECT_FALSE(result.passed()) << reason;
    EXPECT_NE(app::final_report(result).find(reason), std::string::npos);
  }
}

} // namespace postrider
