// The default circuit breaker and `limited_by`, with real nodes and PostgreSQL.
#include "tests/e2e/platform.hpp"
#include "tests/support/eventually.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <atomic>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

class CircuitBreaker : public ::testing::Test {
protected:
  void start(const std::string& fields = "") {
    here_.start({{"HEALTH__MIN_OUTAGE", "1s"}});
    here_.tenant();
    id_ = here_.endpoint(shop_.url(), "*", fields);
  }
  void publish(int count, const std::string& type = "a.b") {
    here_.sql(
        fmt::format("select postrider.publish_many(array_agg(text 'acme'), "
                    "array_agg(text '{}'), array_agg(i::text)) "
                    "from generate_series(1, {}) as i",
                    type, count));
  }
  nlohmann::json health() {
    return nlohmann::json::parse(
        here_.call("GET", "/v1/endpoints/" + id_ + "/health").body);
  }
  [[nodiscard]] bool shows(const char* field, const nlohmann::json& value) {
    return eventually([&] { return (last_ = health())[field] == value; }, 30s);
  }
  std::string statuses() {
    return here_.sql("select string_agg(status::text, ' ' order by number) "
                     "from postrider.any_attempt");
  }

  std::atomic<int> status_{503};
  receiver shop_{[this](const arrival&) { return answer(status_); }};
  platform here_;
  std::string id_;
  nlohmann::json last_;
};

TEST_F(CircuitBreaker, ProbesWithNewDeliveriesAndKeepsTheirRetrySchedule) {
  start(R"("retry":"1h 1h")");
  publish(60);
  ASSERT_TRUE(shows("state", "degraded"));
  EXPECT_EQ(last_["limited_by"], "circuit_breaker");
  EXPECT_GE(last_["lag_seconds"], 0.9);
  ASSERT_TRUE(shop_.wait_for(shop_.arrivals().size() + 3));
  status_ = 204;
  ASSERT_TRUE(shows("lag_seconds", 0));
  EXPECT_TRUE(last_["limited_by"].is_null());
  int expected = 0;
  for (const auto& one : sightings(shop_))
    EXPECT_EQ(one.body, std::to_string(++expected));
  EXPECT_EQ(expected, 60);
}

TEST_F(CircuitBreaker, RetriesProbesThatAreRedirected) {
  status_ = 302;
  start(R"("retry":"1s attempts=50")");
  publish(30);
  ASSERT_TRUE(shows("state", "degraded"));
  ASSERT_TRUE(shop_.wait_for(shop_.arrivals().size() + 2));
  status_ = 204;
  ASSERT_TRUE(here_.settled());
  EXPECT_EQ(here_.sql("select count(*) from postrider.any_attempt "
                      "where reason = 'redirected'"),
            "5")
      << "only those that opened the circuit";
}

TEST_F(CircuitBreaker, RetriesTheFirstAuthFailureWhicheverAttemptMeetsIt) {
  shop_.behave([](const arrival& got) {
    return answer(got.find("X-Postrider-Attempt") == "0" ? 503 : 401);
  });
  start(R"("retry":"50ms attempts=9")");
  publish(1);
  ASSERT_TRUE(here_.settled());
  EXPECT_EQ(statuses(), "503 401 401");
}

TEST_F(CircuitBreaker, ProfilesAndRetryStatusesFailAnAuthFailureAtOnce) {
  status_ = 403;
  start(R"("retry":"railhook-out")");
  here_.endpoint(shop_.url(), "*", R"("health_policy":"shop")");
  here_.endpoint(shop_.url(), "*", R"("retry_statuses":"500")");
  publish(1);
  ASSERT_TRUE(here_.settled());
  EXPECT_EQ(statuses(), "403 403 403");
}

TEST_F(CircuitBreaker, ANodeThatDoesNotDeliverNamesEachBottleneck) {
  here_.start({{"NODE__ROLE", "api"}});
  here_.start({{"LIMITS__TENANT_MAX_IN_FLIGHT", "4"}});
  here_.tenant();
  shop_.behave([](const arrival& got) {
    if (got.target == "/retry_after")
      return answer(429, "", {{"Retry-After", "5"}});
    if (got.target == "/ramp")
      return answer(429);
    auto slow = answer(204);
    slow.insert(slow.begin(),
                {step::kind::pause, "",
                 got.target == "/circuit_breaker" ? 5000ms : 200ms});
    return slow;
  });
  const std::map<std::string, std::string> cases{
      {"ordering", ""},
      {"circuit_breaker", R"("timeout_seconds":1)"},
      {"concurrency", R"("ordering":"none","max_in_flight":2)"},
      {"rate", R"("rate":2)"},
      {"retry_after", ""},
      {"ramp", ""},
      {"tenant_limit", R"("ordering":"none")"}};
  for (const auto& [cause, fields] : cases) {
    id_ = here_.endpoint(shop_.url("/" + cause), cause, fields);
    publish(500, cause);
    ASSERT_TRUE(shows("limited_by", cause)) << cause << last_;
    EXPECT_GT(last_["lag_seconds"], 0);
    EXPECT_EQ(last_.value("remedy", "").find("ordering_key")
                  != std::string::npos,
              cause == "ordering");
    here_.call("POST", "/v1/endpoints/" + id_ + "/pause");
    EXPECT_EQ(health()["limited_by"], "paused");
  }
}

} // namespace
} // namespace postrider::testing
