#include "tests/e2e/platform.hpp"

#include "tests/support/eventually.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdlib>

namespace postrider::testing {
namespace {

using namespace std::chrono_literals;

const int rows = std::getenv("POSTRIDER_LONG") ? 100'000 : 20'000;

std::string open_of(const platform& here, const std::string& tenant) {
  return here.sql(
      fmt::format("select count(*) from postrider.delivery d where endpoint in "
                  "(select id from postrider.endpoint where tenant = '{}')",
                  tenant));
}

// H-05: a tenant with a backlog of 100,000 goes while it is being sent to and
// others are served: nothing of it is left open, nothing arrives any more, and
// nobody else notices.
TEST(TenantRemoval, EndsABacklogThatIsRunning) {
  std::atomic<int> arrived{0};
  receiver leaving{[&](const arrival&) {
    ++arrived;
    return script{{step::kind::pause, "", 5ms}, answer(204).front()};
  }};
  receiver staying{[](const arrival&) { return answer(204); }};
  platform here;
  here.start({plain_node});
  here.tenant();
  here.endpoint(staying.url());
  ASSERT_EQ(here.call("PUT", "/v1/tenants/gone", "{}").status, 201);
  for (int i = 0; i < 4; ++i)
    ASSERT_EQ(here.call("POST", "/v1/endpoints",
                        fmt::format(R"({{"tenant":"gone","types":["*"],)"
                                    R"("url":"{}"}})",
                                    leaving.url(fmt::format("/{}", i))))
                  .status,
              201);
  // A slow transaction would delay the tests in this server's other databases.
  here.sql(fmt::format("select postrider.publish_many(array_agg(text 'gone'), "
                       "array_agg(text 'a.b'), array_agg(i::text)) from "
                       "generate_series(1, {}) i",
                       rows / 4));
  ASSERT_TRUE(eventually([&] { return arrived > 50; }));

  const auto refused = here.call("DELETE", "/v1/tenants/gone");
  EXPECT_EQ(refused.status, 409) << refused.body;
  const auto began = std::chrono::steady_clock::now();
  const auto answer = here.call("DELETE", "/v1/tenants/gone?endpoints=delete");
  EXPECT_EQ(answer.status, 204) << answer.body;
  EXPECT_TRUE(eventually([&] { return open_of(here, "gone") == "0"; }, 60s));
  EXPECT_LT(std::chrono::steady_clock::now() - began, 60s);

  const auto last = arrived.load();
  for (int i = 1; i <= 20; ++i)
    here.send("still.here", std::to_string(i));
  EXPECT_TRUE(staying.wait_for(20));
  EXPECT_TRUE(here.settled());
  EXPECT_EQ(arrived, last);
  EXPECT_EQ(here.sql("select count(*) from postrider.subscription "
                     "where tenant = 'gone'"),
            "0");
  // Each has its end on record: delivered, or cancelled for this reason.
  EXPECT_EQ(here.sql("select count(distinct delivery) "
                     "from (table postrider.any_attempt offset 0) a "
                     "join postrider.endpoint e on e.id = a.endpoint "
                     "where e.tenant = 'gone' and a.final and (a.outcome = "
                     "'succeeded' or a.reason = 'endpoint_deleted')"),
            std::to_string(rows));
  EXPECT_EQ(here.call("GET", "/v1/tenants/gone").status, 404);
}

} // namespace
} // namespace postrider::testing
