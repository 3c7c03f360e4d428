#include "tests/e2e/platform.hpp"

#include "core/crypto/signature.hpp"
#include "tests/support/eventually.hpp"

#include <gtest/gtest.h>

#include <atomic>
#include <set>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

bool is_signed_by(const arrival& got, const std::string& secret) {
  return verify_signature(*signing_key::parse(secret), got.find("webhook-id"),
                          got.find("webhook-timestamp"),
                          got.find("webhook-signature"), got.body,
                          std::chrono::floor<std::chrono::seconds>(
                              std::chrono::system_clock::now()),
                          60s);
}

/// Waits for the operation that was begun to end; its last state.
std::string end_of(platform& here, const raw_answer& begun) {
  EXPECT_EQ(begun.status, 202) << begun.body;
  const auto path = "/v1/operations/" + member(begun.body, "id");
  std::string state;
  EXPECT_TRUE(eventually([&] {
    state = member(here.call("GET", path).body, "state");
    return state != "running";
  }));
  return state;
}

// S3.77, S3.78, SIG-07, JSON-16: a replay is a delivery of its own, which no
// receiver takes for a repeat, of the same event, the same bytes, signed.
TEST(Replay, BringsTheSameBytesUnderAnIdOfItsOwn) {
  std::atomic<int> status{400};
  receiver shop{[&](const arrival&) { return answer(status); }};
  platform here;
  here.start();
  here.tenant();
  here.endpoint(shop.url());
  const std::string payload = R"("{\"a\":1}")";
  const auto event = here.send("a.b", payload);
  here.send("a.b", R"({"n":  1.10})");
  ASSERT_TRUE(here.settled());
  status = 204;
  EXPECT_EQ(end_of(here, here.call("POST", "/v1/replays", R"({"filter":{}})")),
            "done");
  ASSERT_TRUE(shop.wait_for(4));
  EXPECT_EQ(end_of(here, here.call("POST", "/v1/events/" + event + "/replay")),
            "done");
  ASSERT_TRUE(shop.wait_for(5));
  ASSERT_TRUE(here.settled());
  const auto got = shop.arrivals();
  ASSERT_EQ(got.size(), 5u);
  std::set<std::string> ids;
  for (const auto& one : got) {
    ids.insert(one.find("webhook-id"));
    EXPECT_TRUE(is_signed_by(one, here.secret()));
    EXPECT_EQ(one.find("X-Postrider-Attempt"), "0");
  }
  EXPECT_EQ(ids.size(), 5u);
  for (const std::size_t again : {std::size_t{2}, std::size_t{4}}) {
    EXPECT_EQ(got[again].body, payload);
    EXPECT_EQ(got[again].find("X-Postrider-Event-Id"), event);
  }
  // In their order.
  EXPECT_EQ(got[3].body, R"({"n":  1.10})");
}

} // namespace
} // namespace postrider::testing
