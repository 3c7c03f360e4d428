#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "tests/store/tenancy.hpp"
#include "tests/support/postgres.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <atomic>
#include <thread>
#include <vector>

using namespace postrider;
using postrider::testing::postgres_server;
using postrider::testing::sql;
using postrider::testing::tenancy;

// H-07: an event sees one version of what an endpoint wants: each of the two
// here wants it once, in other words, so none may miss it or get it twice.
TEST(SubscriptionChange, IsSeenWholeByEachEvent) {
  tenancy here{postgres_server::shared().migrated_database()};
  const auto key = here.endpoint({"order.*"});
  const auto id = *parse_uuid(here.db.one(
      "select public_id from postrider.endpoint where id = " + key));
  std::atomic<bool> done{false};
  std::vector<std::thread> producers;
  // One by one, as SQL producers do, and by the batch, as the API does.
  for (const std::string publish :
       {"select postrider.publish('t', 'order.paid', '{}')",
        "select count(*) from postrider.publish_batch(array['t', 't'], "
        "array['order.paid', 'order.paid'], array['{}', '{}']::bytea[])"})
    producers.emplace_back([&, publish] {
      sql db{here.url};
      while (!done)
        db(publish);
    });
  store::catalog catalog{here.url};
  endpoint_fields exact;
  exact.types = {"order.paid", "order.sent"};
  endpoint_fields wide;
  wide.types = {"order.*"};
  for (int i = 0; i < 300; ++i)
    store::change_endpoint(catalog, id, i % 2 ? wide : exact, std::nullopt);
  done = true;
  for (auto& one : producers)
    one.join();
  EXPECT_GT(std::stoi(here.count("event")), 300);
  EXPECT_EQ(here.db.one("select count(*) from postrider.event e "
                        "where deliveries <> 1 or 1 <> (select count(*) "
                        "from postrider.delivery d where d.event = e.id)"),
            "0");
}
