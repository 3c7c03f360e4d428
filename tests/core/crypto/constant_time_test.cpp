// SIG-08: a comparison that ends at the first difference tells by its time how
// much of a guess is right.
#include "core/crypto/signature.hpp"
#include "tests/support/time_difference.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace postrider {
namespace {

using comparison = bool (*)(std::string_view, std::string_view);

/// Between guesses of which the first 0, 8, 16 and 31 bytes are right.
double difference_of(comparison compare) {
  const std::string right(32, 'a');
  std::vector<std::string> guesses;
  for (const std::size_t good : {0U, 8U, 16U, 31U})
    guesses.push_back(std::string(good, 'a') + std::string(32 - good, 'b'));
  // One buffer for all guesses, since an address's alignment changes the time.
  std::string guess = right;
  return testing::time_difference(
      guesses.size(), 5'000,
      [&](std::size_t kind) { guesses[kind].copy(guess.data(), guess.size()); },
      [&](std::size_t) {
        for (int again = 0; again < 50; ++again)
          EXPECT_FALSE(compare(right, guess));
      });
}

bool hasty(std::string_view a, std::string_view b) {
  for (std::size_t i = 0; i < a.size(); ++i)
    if (a[i] != b[i])
      return false;
  return true;
}

TEST(ConstantTime, TellsNothingOfHowMuchIsRight) {
  EXPECT_LT(testing::steady_difference(
                [] { return difference_of(equal_in_constant_time); }),
            4.5);
  EXPECT_GT(difference_of(hasty), 4.5); // it would be seen
}

} // namespace
} // namespace postrider
