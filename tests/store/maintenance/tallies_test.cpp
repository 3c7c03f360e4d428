#include "store/maintenance/tallies.hpp"

#include "store/catalog/catalog.hpp"
#include "store/catalog/tenants/tenants.hpp"
#include "tests/store/backlog.hpp"
#include "tests/store/maintenance/purging.hpp"

#include <gtest/gtest.h>
#include <thread>

using namespace postrider;
using postrider::testing::backlog;

namespace {

class Tallies : public ::testing::Test, protected postrider::testing::backlog {
protected:
  static tally of(int succeeded) {
    tally out;
    for (int i = 0; i < succeeded; ++i)
      out.add(tally::succeeded);
    return out;
  }
  std::string first_of(const std::string& tenant, const std::string& endpoint) {
    return db.one(fmt::format("select sum(counts[1]) from postrider.tally "
                              "where tenant = '{}' and endpoint = {}",
                              tenant, endpoint));
  }
};

} // namespace

TEST_F(Tallies, AddUpForEndpointsTenantsAndAllFromManyNodes) {
  const auto one = std::stoll(endpoint({"*"}));
  const auto two = std::stoll(endpoint({"*"}));
  {
    std::vector<std::jthread> nodes;
    for (int i = 0; i < 4; ++i)
      nodes.emplace_back([&] {
        store::tallies rows{url};
        for (int round = 0; round < 10; ++round)
          rows.add({{one, of(1)}, {two, of(2)}, {999'999, of(7)}});
      });
  }
  EXPECT_EQ(first_of("t", std::to_string(one)), "40");
  EXPECT_EQ(first_of("t", std::to_string(two)), "80");
  EXPECT_EQ(first_of("t", "0"), "120");
  EXPECT_EQ(first_of("", "0"), "120");
  EXPECT_EQ(postrider::testing::purge_all(url, "tally"), 0);
  db("update postrider.tally set at = at - interval '9 days'");
  EXPECT_GT(postrider::testing::purge_all(url, "tally"), 0);
  EXPECT_EQ(count("tally"), "0");
}

// L-10: what a tenant may send in a day is one number for all nodes.
TEST_F(Tallies, AddUpTheBytesOfADayFromManyNodes) {
  db("insert into postrider.tenant (id) values ('u'), ('v')");
  {
    std::vector<std::jthread> nodes;
    for (int i = 0; i < 4; ++i)
      nodes.emplace_back([&] {
        store::catalog node{url};
        for (int round = 0; round < 10; ++round)
          store::add_daily_bytes(node,
                                 {{"t", 10}, {"u", 5}, {"v", 1}, {"none", 7}});
      });
  }
  store::catalog node{url};
  const auto heard =
      store::add_daily_bytes(node, {{"t", 3}, {"u", -5}, {"none", 1}});
  EXPECT_EQ(heard.bytes, (daily_intake::counts{{"t", 403}, {"u", 195}}));
  EXPECT_GT(heard.left.count(), 0);
  EXPECT_LE(heard.left, std::chrono::hours{24});
  db("update postrider.daily_bytes set day = day - 1");
  EXPECT_EQ(store::add_daily_bytes(node, {{"t", 3}}).bytes.at("t"), 3);
  EXPECT_EQ(postrider::testing::purge_all(url, "daily_bytes"), 0);
  db("update postrider.daily_bytes set day = day - 9");
  EXPECT_GT(postrider::testing::purge_all(url, "daily_bytes"), 0);
  EXPECT_EQ(count("daily_bytes"), "0");
}
