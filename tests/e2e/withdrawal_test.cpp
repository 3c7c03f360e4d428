#include "tests/e2e/platform.hpp"

#include "tests/support/eventually.hpp"
#include "tests/support/gate.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <vector>

namespace postrider::testing {
namespace {

/// A receiver that has one request for as long as the test wants, and what
/// waits behind it in a node.
class Withdrawal : public ::testing::Test {
protected:
  Withdrawal() {
    here.start();
    here.tenant();
    here.endpoint(shop.url());
    for (int i = 0; i < 4; ++i)
      events.push_back(here.send("a.b", fmt::format(R"({{"n":{}}})", i)));
    EXPECT_TRUE(shop.wait_for(1));
  }
  ~Withdrawal() override { respond.open(); }

  std::string delivery_of(const std::string& event) {
    return member(here.call("GET", "/v1/deliveries?event=" + event).body, "id");
  }
  std::string reason_of(const std::string& event) {
    return member(here.call("GET", "/v1/deliveries?event=" + event).body,
                  "reason");
  }

  gate respond;
  receiver shop{[this](const arrival&) {
    respond.wait();
    return answer(204);
  }};
  platform here;
  std::vector<std::string> events;
};

TEST_F(Withdrawal, OfWhatANodeHasAtHandKeepsItFromBeingSent) {
  const auto cancelled =
      here.call("POST", "/v1/deliveries/" + delivery_of(events[1]) + "/cancel");
  EXPECT_EQ(cancelled.status, 202) << cancelled.body;
  EXPECT_EQ(here.call("DELETE", "/v1/events/" + events[2] + "/payload").status,
            204);
  // Though nothing moves: it leaves its place in the line at once.
  EXPECT_TRUE(eventually([&] { return reason_of(events[1]) == "withdrawn"; }));
  EXPECT_TRUE(
      eventually([&] { return reason_of(events[2]) == "payload_erased"; }));
  respond.open();
  ASSERT_TRUE(here.settled());
  const auto got = shop.arrivals();
  ASSERT_EQ(got.size(), 2u);
  EXPECT_EQ(got[0].body, R"({"n":0})");
  EXPECT_EQ(got[1].body, R"({"n":3})");
}

} // namespace
} // namespace postrider::testing
