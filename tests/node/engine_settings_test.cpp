#include "node/engine_settings.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

TEST(EngineSettings, MakeTheDefaultPolicyOutOfTheUntouchedConfiguration) {
  const auto made = app::live_options({});
  EXPECT_EQ(made.health, *find_health_policy("default"));
  EXPECT_EQ(made.tenant_max_in_flight, 1000);
  EXPECT_EQ(made.tenant_rate, 0);
}

TEST(EngineSettings, TakeEveryKeyOfHealthAndLimits) {
  config::config from;
  from.health = {"auto",   2,  4,      7s, 0.25, 9, 30s,
                 {1s, 2s}, 1h, "shed", 77, 5,    3};
  from.limits = {"node", 8, 1.5};
  const auto made = app::live_options(from);
  health_policy wanted;
  wanted.degraded_after = 2;
  wanted.auth_after = 4;
  wanted.min_outage = 7s;
  wanted.failure_ratio = 0.25;
  wanted.ratio_min = 9;
  wanted.ratio_window = 30s;
  wanted.cooldowns = {1s, 2s};
  wanted.max_suspended = 1h;
  wanted.shed = true;
  wanted.held_max = 77;
  wanted.ramp_start = 3;
  EXPECT_EQ(made.health, wanted);
  EXPECT_EQ(made.paused_max, 5);
  EXPECT_EQ(made.tenant_max_in_flight, 8);
  EXPECT_EQ(made.tenant_rate, 1.5);
}

TEST(EngineSettings, KeepTheFixedScheduleOnlyIfItsKeysWereChanged) {
  const auto adaptive = [](auto change) {
    config::config from;
    change(from.health);
    return app::live_options(from).health.adaptive;
  };
  EXPECT_TRUE(adaptive([](auto& health) {
    health.cooldowns = {5s, 15s, 60s, 5min, 20min, 1h, 4h};
    health.degraded_after = 2;
  }));
  EXPECT_FALSE(adaptive([](auto& health) { health.cooldowns = {5s}; }));
  EXPECT_FALSE(adaptive([](auto& health) { health.failure_ratio = 0.4; }));
}

TEST(EngineSettings, ANamedHealthModeOverridesTheOtherKeys) {
  config::config from;
  from.health.mode = "fixed";
  EXPECT_FALSE(app::live_options(from).health.adaptive);
  from.health.mode = "adaptive";
  from.health.cooldowns = {5s};
  EXPECT_TRUE(app::live_options(from).health.adaptive);
}

// J-12: the guard knows what this node is made of.
TEST(EngineSettings, HaveTheGuardRefuseTheNodeItself) {
  config::config from;
  from.api.listen.port = 8081;
  from.admin.port = 9091;
  from.storage.url = "postgresql://u@10.0.0.1:6432,10.0.0.2:6433/db";
  from.guard.allow = {"127.0.0.0/8", "10.0.0.0/8"};
  const auto guard = app::make_guard(from);
  for (const auto port : std::vector<std::uint16_t>{8081, 9091})
    EXPECT_EQ(guard.refuse({*parse_ip("127.0.0.1"), port}), "denied") << port;
  EXPECT_FALSE(guard.refuse({*parse_ip("127.0.0.1"), 8080}));
  for (const auto port : std::vector<std::uint16_t>{6432, 6433})
    EXPECT_EQ(guard.refuse_port(port), "port") << port;
  EXPECT_FALSE(guard.refuse_port(6434));
}

TEST(EngineSettings, TakeTheProxy) {
  config::config from;
  EXPECT_FALSE(app::live_options(from).http.proxy);
  from.http.proxy = "http://proxy.internal:3128";
  from.http.proxy_credentials = "a:b";
  const auto made = app::live_options(from);
  EXPECT_EQ(made.http.proxy->host, "proxy.internal");
  EXPECT_EQ(made.http.proxy->port, 3128);
  EXPECT_EQ(made.http.proxy_credentials, "a:b");
}

} // namespace
} // namespace postrider
