#include "bench/load/receiver/receiver_model.hpp"
#include "node/process/exit_code.hpp"
#include "tests/bench/bench_run.hpp"

#include <span>

namespace postrider::testing {
namespace {

TEST(BenchRealistic, AccountsForEveryEventAndRequest) {
  const auto done = bench_on_given(
      {"realistic", "--endpoints", "24", "--rate", "100", "--skew", "0",
       "--latency", "20ms", "--duration", "3s", "--outage", "1s", "--drain",
       "2s", "--verify-every", "1", "--set", "http.timeout=8s"});
  ASSERT_EQ(done.status, app::exit_done) << done.output;
  const auto& kinds = done.report.at("kinds");
  int events = 0;
  int requests = 0;
  for (const auto name :
       std::span{app::receiver_kind_names}.first(app::default_kind_count)) {
    SCOPED_TRACE(name);
    const auto count = [&](const char* field) {
      return kinds.at(std::string{name}).at(field).get<int>();
    };
    EXPECT_NE(done.output.find(name), std::string::npos);
    EXPECT_GT(count("events"), 0);
    EXPECT_EQ(count("events"), count("delivered") + count("pending")
                                   + count("good_dead_lettered")
                                   + count("bad_dead_lettered"));
    EXPECT_EQ(count("requests"), count("delivered") + count("failed_requests"));
    events += count("events");
    requests += count("requests");
  }
  EXPECT_EQ(events, 300);
  EXPECT_EQ(done.report.at("phases").at(0).at("facts").at("attempts_sent"),
            requests);
  EXPECT_GT(kinds.at("healthy").at("delivered"), 0);
  EXPECT_EQ(kinds.at("healthy").at("failed_requests"), 0);
  EXPECT_EQ(kinds.at("dead").at("pending"), kinds.at("dead").at("events"));
}

bench_ended short_outages(const std::string& profile,
                          const std::string& drain) {
  return bench_on_given({"realistic",
                         "--kinds",
                         "maintenance,size-rule,wrong-dns",
                         "--endpoints",
                         "3",
                         "--skew",
                         "0",
                         "--rate",
                         "60",
                         "--latency",
                         "0",
                         "--duration",
                         "3s",
                         "--outage",
                         "1s",
                         "--drain",
                         drain,
                         "--profile",
                         profile,
                         "--max-arrival",
                         "1m"});
}

TEST(BenchRealistic, ResilientEndpointsGetEveryGoodEvent) {
  const auto done = short_outages("resilient", "1m");
  ASSERT_EQ(done.status, app::exit_done) << done.output;
  for (const auto* name : {"maintenance", "size-rule", "wrong-dns"}) {
    SCOPED_TRACE(name);
    const auto& kind = done.report.at("kinds").at(name);
    EXPECT_EQ(kind.at("good_dead_lettered"), 0);
    EXPECT_EQ(kind.at("good_missing"), 0);
    EXPECT_GT(kind.at("arrival_us"), 0);
  }
  EXPECT_GT(done.report.at("kinds").at("size-rule").at("failed_requests"), 0);
}

TEST(BenchRealistic, ReportsTheGoodEventsThatDefaultEndpointsLose) {
  const auto done = short_outages("none", "2s");
  EXPECT_EQ(done.status, app::exit_not_met);
  for (const std::string name : {"maintenance", "wrong-dns"})
    EXPECT_NE(done.output.find(name + ": good events dead-lettered"),
              std::string::npos)
        << done.output;
  EXPECT_EQ(done.output.find("blocked address"), std::string::npos);
}

TEST(BenchRealistic, FailsBelowTheRequiredShareOnTime) {
  const auto done = bench_on_given(
      {"realistic", "--endpoints", "1", "--kinds", "healthy", "--rate", "20",
       "--latency", "0", "--duration", "1s", "--drain", "2s", "--min-on-time",
       "99", "--set", "limits.tenant_rate=1"});
  EXPECT_EQ(done.status, app::exit_not_met) << done.output;
  EXPECT_NE(done.output.find("NOT MET: first attempts within 2 s"),
            std::string::npos);
}

TEST(BenchRealistic, NamesTheOptionThatIsInvalid) {
  for (const auto& [option, error] :
       {std::pair{"--endpoints=1", "--rate must be at most"},
        std::pair{"--kinds=healthy,blib", "did you mean blip"},
        std::pair{"--profile=resilent", "did you mean resilient"},
        std::pair{"--latency=4s", "--latency"},
        std::pair{"--drain=1s", "--drain must be"},
        std::pair{"--duration=10s", "--outage"},
        std::pair{"--duration=2h", "1 to 2000000 events"}}) {
    const auto done = postrider({"bench", "realistic", option});
    EXPECT_EQ(done.status, app::exit_usage) << option;
    EXPECT_NE(done.output.find(error), std::string::npos) << done.output;
  }
}

} // namespace
} // namespace postrider::testing
