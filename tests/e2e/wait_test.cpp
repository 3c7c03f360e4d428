#include "tests/e2e/platform.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <atomic>
#include <chrono>
#include <csignal>
#include <thread>
#include <vector>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;
using wait_clock = std::chrono::steady_clock;

// DESIGN 4.8: the answer to an event with the outcome of its deliveries.
class Wait : public ::testing::Test {
protected:
  Wait() {
    here.start();
    here.tenant();
  }
  nlohmann::json send(const std::string& wait, const std::string& more = "",
                      int wanted = 201) {
    const auto got =
        here.call("POST", "/v1/events?wait=" + wait,
                  R"({"tenant":"acme","type":"a.b","payload":1)" + more + "}");
    EXPECT_EQ(got.status, wanted) << got.body;
    return nlohmann::json::parse(got.body);
  }

  std::atomic<int> status{204};
  receiver shop{[this](const arrival&) { return answer(status); }};
  platform here;
};

TEST_F(Wait, EndsWithTheLastDelivery) {
  EXPECT_EQ(send("5s").at("outcome"), "no_receiver");
  here.endpoint(shop.url());
  here.endpoint(shop.url());
  const auto begun = wait_clock::now();
  for (int i = 0; i < 5; ++i) {
    const auto said = send("20s", fmt::format(R"(,"id":"k{}")", i));
    EXPECT_EQ(said.at("outcome"), "succeeded");
    ASSERT_EQ(said.at("outcomes").size(), 2u);
    EXPECT_EQ(said.at("outcomes")[0].at("state"), "succeeded");
    EXPECT_EQ(said.at("outcomes")[0].at("last_status_code"), 204);
  }
  // By the word of the settler: a look at the database comes after 500 ms.
  EXPECT_LT(wait_clock::now() - begun, 2s);
  EXPECT_EQ(send("20s", R"(,"id":"k0")", 200).at("outcome"), "succeeded")
      << "of an event that was there";
  status = 400;
  EXPECT_EQ(send("20s").at("outcome"), "failed");
}

TEST_F(Wait, ClaimsNoOutcomeForDeliveriesThatItCannotFind) {
  here.endpoint(shop.url());
  here.endpoint(shop.url());
  EXPECT_EQ(send("20s", R"(,"id":"k")").at("outcome"), "succeeded");
  for (const std::size_t left : {1U, 0U}) {
    here.sql("delete from postrider.attempt where endpoint = "
             "(select min(endpoint) from postrider.attempt) returning 1");
    const auto said = send("100ms", R"(,"id":"k")", 200);
    EXPECT_EQ(said.at("outcome"), "unknown");
    EXPECT_EQ(said.at("outcomes").size(), left);
  }
}

TEST_F(Wait, SaysHowThingsStandWhenTheTimeIsUp) {
  here.endpoint(shop.url(), "*", R"("retry":"1h")");
  status = 503;
  const auto begun = wait_clock::now();
  const auto said = send("700ms");
  EXPECT_GE(wait_clock::now() - begun, 700ms);
  EXPECT_LT(wait_clock::now() - begun, 5s);
  EXPECT_EQ(said.at("outcome"), "pending");
  EXPECT_EQ(said.at("outcomes")[0].at("state"), "retrying");
  EXPECT_EQ(said.at("outcomes")[0].at("last_status_code"), 503);
  for (const auto* wrong : {"0s", "61s", "soon", "5"})
    send(wrong, "", 400);
  EXPECT_EQ(here.sql("select count(*) from postrider.event"), "1");
}

// What another node brings is seen by a look at the database, and one that is
// stopped lets nobody wait.
TEST_F(Wait, IsForOtherNodesTooAndNotForOneThatStops) {
  here.endpoint(shop.url());
  auto& front = here.start({{"NODE__ROLE", "api"}});
  const auto post = [&](const std::string& wait) {
    return here.call(front, "POST", "/v1/events?wait=" + wait,
                     R"({"tenant":"acme","type":"a.b","payload":1})");
  };
  EXPECT_EQ(nlohmann::json::parse(post("20s").body).at("outcome"), "succeeded");
  status = 503;
  std::jthread stopper{[&] {
    EXPECT_TRUE(shop.wait_for(2)); // the second event has been accepted
    front.signal(SIGTERM);
  }};
  const auto begun = wait_clock::now();
  const auto said = post("60s");
  EXPECT_EQ(said.status, 201) << said.body;
  EXPECT_LT(wait_clock::now() - begun, 20s);
}

} // namespace
} // namespace postrider::testing
