#include "net/server/body_budget.hpp"

#include <gtest/gtest.h>

#include <array>
#include <random>

namespace postrider::net::server {
namespace {

TEST(BodyBudget, NeverFillsUpAndGetsEverythingBack) {
  constexpr std::size_t limit = 1'000'000;
  const auto budget = std::make_shared<body_budget>();
  budget->set_limit(limit);
  struct upload {
    std::unique_ptr<body_reservation> reservation;
    std::size_t bytes = 0;
  };
  std::array<upload, 20> uploads;
  std::mt19937 random{1};
  std::size_t total = 0;
  for (int step = 0; step < 10'000; ++step) {
    auto& one = uploads[random() % uploads.size()];
    const std::size_t more = random() % 200'000;
    if (!one.reservation || random() % 4 == 0) {
      total -= one.bytes;
      one = {std::make_unique<body_reservation>(budget,
                                                std::to_string(random() % 5))};
    } else if (random() % 4 == 0) {
      one.reservation->move_to(std::to_string(random() % 5));
    } else if (one.reservation->grow_to(one.bytes + more)) {
      one.bytes += more;
      total += more;
    }
    ASSERT_LT(total, limit);
  }
  for (auto& one : uploads)
    one.reservation.reset();

  body_reservation first{budget, "0"};
  body_reservation second{budget, "1"};
  EXPECT_FALSE(first.grow_to(500'001));
  EXPECT_TRUE(first.grow_to(500'000));
  EXPECT_FALSE((body_reservation{budget, "0"}.grow_to(125'001)));
  EXPECT_TRUE((body_reservation{budget, "0"}.grow_to(125'000)));
  EXPECT_FALSE(second.grow_to(300'000));
  EXPECT_TRUE(second.grow_to(250'000));
  EXPECT_FALSE(second.move_to("0"));
  EXPECT_TRUE(second.move_to("3"));
  budget->set_limit(100);
  EXPECT_FALSE((body_reservation{budget, "2"}.grow_to(1)));
}

} // namespace
} // namespace postrider::net::server
