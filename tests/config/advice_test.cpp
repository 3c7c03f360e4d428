#include "config/advice.hpp"

#include <gtest/gtest.h>

namespace postrider::config {

using namespace std::chrono_literals;

TEST(ConfigAdvice, GuessesTheDurationThatWasMeant) {
  const auto advise = [](const value& given) {
    return advise_duration(given, 1ms, std::chrono::days{400});
  };
  EXPECT_EQ(advise("5 minutes"), "\"5m\"");
  EXPECT_EQ(advise("5min"), "\"5m\"");
  EXPECT_EQ(advise("250 ms"), "\"250ms\"");
  EXPECT_EQ(advise("2 Hours"), "\"2h\"");
  EXPECT_EQ(advise("30 sec"), "\"30s\"");
  EXPECT_EQ(advise(std::int64_t{15}), "\"15s\"");
  EXPECT_EQ(advise("1M"), R"("1m" for minutes or "30d" for months)");
  EXPECT_EQ(advise("6 months"), R"("180d")");
  EXPECT_EQ(advise("1y"), R"("365d")");
  EXPECT_EQ(advise("soon"), R"("1ms" to "400d")");
  EXPECT_EQ(advise(std::int64_t{-1}), R"("1ms" to "400d")");
}

TEST(ConfigAdvice, SuggestsOnlyDurationsInRange) {
  EXPECT_EQ(advise_duration("15", 0ms, 100ms), R"("15ms")");
  EXPECT_EQ(advise_duration("1M", 1s, 1h), R"("1m")");
  for (const auto* text : {"500", "2 secs", "off", ""})
    EXPECT_EQ(advise_duration(text, 1ms, 100ms), R"("1ms" to "100ms")") << text;
}

TEST(ConfigAdvice, GuessesTheSizeThatWasMeant) {
  EXPECT_EQ(advise_size("1MB"), "\"1MiB\"");
  EXPECT_EQ(advise_size("256k"), "\"256KiB\"");
  EXPECT_EQ(advise_size("64 mib"), "\"64MiB\"");
  EXPECT_EQ(advise_size(std::int64_t{4096}), "\"4096B\"");
  EXPECT_EQ(advise_size("1.5GB"), R"("1536MiB")");
  EXPECT_EQ(advise_size("big"), "\"256KiB\", \"64MiB\"");
}

TEST(ConfigAdvice, GuessesTheAddressThatWasMeant) {
  EXPECT_EQ(advise_listen("localhost:8080"), "\"127.0.0.1:8080\"");
  EXPECT_EQ(advise_listen(std::int64_t{9090}), "\"127.0.0.1:9090\"");
  EXPECT_EQ(advise_listen(":8080"), "\"0.0.0.0:8080\"");
  EXPECT_EQ(advise_listen("*:8080"), "\"0.0.0.0:8080\"");
  EXPECT_EQ(advise_listen("10.1.2.3"), "\"10.1.2.3:8080\"");
  EXPECT_EQ(advise_listen("::1"), "\"[::1]:8080\"");
  EXPECT_EQ(advise_listen("api.example"), "\"127.0.0.1:8080\", \"[::]:8080\"");
}

} // namespace postrider::config
