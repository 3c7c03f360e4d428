#include "core/event_outcome.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace postrider {
namespace {

TEST(EventOutcome, IsDeliveredOnlyIfEveryRemainingEndpointAcceptedIt) {
  using state = attempted_delivery::status;
  std::mt19937 random{7};
  for (int round = 0; round < 2000; ++round) {
    const int endpoints = 1 + round % 3;
    std::vector<attempted_delivery> all;
    int accepted = 0;
    int deleted = 0;
    bool waits = false;
    for (int endpoint = 0; endpoint < endpoints; ++endpoint) {
      std::vector<state> states(random() % 4);
      for (std::size_t i = 0; i < states.size(); ++i) {
        states[i] = static_cast<state>(random() % 4);
        all.push_back({{std::ssize(all)}, endpoint, i > 0, states[i], 1});
      }
      if (std::ranges::count(states, state::succeeded) > 0)
        ++accepted;
      else if (states.empty() || std::ranges::count(states, state::open) > 0)
        waits = true;
      else if (states.back() == state::endpoint_deleted)
        ++deleted;
    }
    const auto failures = std::ssize(all);
    // A replay to an endpoint that the event did not match changes nothing.
    all.push_back({{99}, 9, true, static_cast<state>(random() % 4), 1});
    std::ranges::shuffle(all, random);
    const auto outcome = outcome_of(endpoints, all);
    ASSERT_EQ(outcome.failures, failures) << round;
    ASSERT_EQ(outcome.state == event_outcome::status::waiting, waits) << round;
    ASSERT_EQ(outcome.state == event_outcome::status::delivered,
              accepted > 0 && accepted + deleted == endpoints)
        << round;
    ASSERT_TRUE(waits
                || std::ssize(outcome.dead_letters)
                       == endpoints - accepted - deleted)
        << round;
  }
}

} // namespace
} // namespace postrider
