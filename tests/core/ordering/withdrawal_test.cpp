#include "core/ordering/withdrawal.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

TEST(Withdrawal, SaysWhyADeliveryIsNotToBeSent) {
  endpoint to;
  EXPECT_FALSE(withdrawal_of(to, 7));
  EXPECT_FALSE(has_erased(to));
  to.withdrawn = {7};
  EXPECT_EQ(withdrawal_of(to, 7), end_reason::withdrawn);
  EXPECT_FALSE(withdrawal_of(to, 8));
  EXPECT_FALSE(has_erased(to));
  to.withdrawn = {7, -8};
  EXPECT_EQ(withdrawal_of(to, 8), end_reason::payload_erased);
  EXPECT_TRUE(has_erased(to));
  EXPECT_FALSE(is_erased(to, 7));
  to.withdrawn = {7, -7};
  EXPECT_TRUE(is_erased(to, 7));
}

} // namespace
} // namespace postrider
