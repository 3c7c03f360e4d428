#include "tests/cli/client_fixture.hpp"

namespace postrider::testing {
namespace {

class ReplayCommands : public client_test {
protected:
  /// Events that this receiver refuses for good.
  void fail(int count) {
    for (int i = 0; i < count; ++i)
      run({"send", "a.b", "--tenant", tenant_, "--wait"});
  }
  app::finished replay(std::vector<std::string> words) {
    words.insert(words.begin(), "replay");
    words.insert(words.end(), {"--tenant", tenant_});
    return run(std::move(words));
  }

  receiver shop_{[](const arrival&) { return answer(400); }};
};

TEST_F(ReplayCommands, CountAskAndFollowTheWorkToItsEnd) {
  const auto to = endpoint(shop_.url());
  fail(3);
  EXPECT_TRUE(holds(replay({"--dry-run"}).output, "3 deliveries to create"));
  EXPECT_TRUE(holds(replay({"--dry-run", "--status", "succeeded"}).output,
                    "0 deliveries to create"));
  auto done = replay({"--since", "1h"});
  EXPECT_EQ(done.status, app::exit_refused);
  EXPECT_TRUE(holds(done.output, "--yes --expect 3")) << done.output;
  done = replay({"--endpoint", to, "--yes", "--expect", "2"});
  EXPECT_EQ(done.status, app::exit_refused);
  EXPECT_EQ(shop_.arrivals().size(), 3u);
  done = replay({"--endpoint", to, "--yes", "--expect", "3"});
  EXPECT_EQ(done.status, app::exit_done) << done.output;
  EXPECT_TRUE(holds(done.output, "done: 3 replayed\n")) << done.output;
  EXPECT_TRUE(shop_.wait_for(6));
}

TEST_F(ReplayCommands, LeaveAnOperationThatIsListedAndCancelled) {
  endpoint(shop_.url());
  fail(2);
  const auto begun = replay({"--yes", "--expect", "2", "--rate", "0.1",
                             "--detach", "--json", "--quiet"});
  ASSERT_EQ(begun.status, app::exit_done) << begun.output;
  const auto id = member(begun.output, "id");
  EXPECT_TRUE(holds(output({"operations", "list", "--tenant", tenant_}), id));
  EXPECT_EQ(member(output({"operations", "cancel", id, "--json"}), "state"),
            "cancelled");
  EXPECT_EQ(member(output({"operations", "get", id, "--json"}), "state"),
            "cancelled");
  EXPECT_EQ(run({"operations", "get", "op_1"}).status, app::exit_not_found);
}

TEST_F(ReplayCommands, SendASampleAndShowTheAnswer) {
  const auto to = endpoint(shop_.url());
  const auto done = run({"endpoints", "test", to, "--type", "order.paid",
                         "--data", R"({"n": 1})", "--json"});
  EXPECT_EQ(done.status, app::exit_failed) << done.output;
  EXPECT_TRUE(holds(done.output, R"("status_code":400)")) << done.output;
  ASSERT_TRUE(shop_.wait_for(1));
  EXPECT_EQ(shop_.arrivals().front().body, R"({"n": 1})");
  EXPECT_EQ(run({"endpoints", "test", to, "--data", "{"}).status,
            app::exit_usage);
}

TEST_F(ReplayCommands, OfOneEvent) {
  const auto to = endpoint(shop_.url());
  const auto event =
      member(output({"send", "a.b", "--tenant", tenant_, "--json"}), "id");
  ASSERT_TRUE(shop_.wait_for(1));
  auto done = run({"events", "replay", event, "--json"});
  EXPECT_EQ(done.status, app::exit_done) << done.output;
  EXPECT_TRUE(shop_.wait_for(2));
  done = run({"events", "replay", event, "--endpoint", to});
  EXPECT_EQ(done.status, app::exit_done) << done.output;
  EXPECT_TRUE(shop_.wait_for(3));
}

} // namespace
} // namespace postrider::testing
