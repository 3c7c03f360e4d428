#include "api/auth/stranger_watch.hpp"
#include "tests/api/fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using api::stranger_watch;

TEST(StrangerWatch, CountsEachAddressByItselfAndStartsAnewLater) {
  stranger_watch watch;
  const auto start = stranger_watch::clock::time_point{} + 1h;
  for (int i = 0; i < stranger_watch::most; ++i)
    EXPECT_EQ(watch.note("192.0.2.1", start + 1s), 0s);
  EXPECT_EQ(watch.note("192.0.2.1", start + 4500ms), 7s);
  EXPECT_EQ(watch.note("192.0.2.2", start + 4500ms), 0s);
  EXPECT_EQ(watch.note("192.0.2.1", start + 11s), 0s);
}

TEST(StrangerWatch, KeepsNoMoreAddressesThanItsBound) {
  stranger_watch watch;
  const auto now = stranger_watch::clock::now();
  for (int i = 0; i <= stranger_watch::most; ++i)
    watch.note("first", now);
  EXPECT_GT(watch.note("first", now), 0s);
  for (std::size_t i = 0; i < stranger_watch::most_addresses; ++i)
    watch.note(std::to_string(i), now);
  EXPECT_EQ(watch.note("first", now), 0s); // forgotten with the others
}

// L-09
TEST_F(api_test, GuessingKeysIsSlowAndHoldsNobodyUp) {
  const auto guess = [&] {
    return send("GET /v1/deliveries HTTP/1.1\r\nHost: h\r\n"
                "Authorization: Bearer pr_guess\r\n\r\n");
  };
  for (int i = 0; i < stranger_watch::most; ++i)
    ASSERT_EQ(guess().status, 401);
  const auto refused = guess();
  EXPECT_EQ(refused.status, 429);
  EXPECT_EQ(code_of(refused), "rate_limited");
  EXPECT_GE(std::stoi(refused.find("retry-after")), 1);
  // From the same address with a good key.
  EXPECT_EQ(call("POST", "/v1/events", event_with("1"), as_json).status, 201);
}

} // namespace
} // namespace postrider
