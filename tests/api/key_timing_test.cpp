// L-05: how long a wrong key takes says nothing of how much of it is right.
#include "api/auth/auth.hpp"
#include "api/auth/key_directory.hpp"
#include "core/crypto/signature.hpp"
#include "tests/api/keyed_catalog.hpp"
#include "tests/support/time_difference.hpp"

#include <array>

namespace postrider {
namespace {

class api_key_timing : public keyed_catalog {
protected:
  static constexpr std::size_t at_once = 50;

  /// Between keys that are wrong from the first digit and such as are right up
  /// to the middle, fresh ones each time.
  template <class LookUp>
  double difference_of(LookUp look_up) const {
    // Both kinds are prepared by the same instructions, in the same buffers.
    const std::array beginnings{api::fresh_key(), right_};
    std::vector guesses(at_once, right_);
    return testing::time_difference(
        2, 2'000,
        [&](std::size_t kind) {
          for (auto& guess : guesses)
            beginnings.at(kind).copy(guess.data(), guess.size() / 2);
          for (auto& guess : guesses) {
            const auto half = guess.size() / 2;
            api::fresh_key().copy(&guess[half], guess.size() - half, half);
          }
        },
        [&](std::size_t) {
          for (const auto& guess : guesses)
            EXPECT_FALSE(look_up(guess));
        });
  }

  std::string right_;
};

TEST_F(api_key_timing, TellsNothingOfHowMuchOfAKeyIsRight) {
  for (int i = 0; i < 100; ++i)
    right_ = make_key(R"("read")").at("key");
  store::catalog db{url_};
  api::key_directory keys;
  keys.read(db);
  const auto now = api::key_directory::clock::now();
  const auto as_served = [&](const std::string& text) {
    return keys.find(sha256(text), now).found.has_value();
  };
  ASSERT_TRUE(as_served(right_));
  EXPECT_LT(
      testing::steady_difference([&] { return difference_of(as_served); }),
      4.5);
  // One that compares the key itself would be seen, also behind a digest.
  const auto hasty = [&](const std::string& text) {
    static_cast<void>(sha256(text));
    std::size_t same = 0;
    while (same < text.size() && text[same] == right_[same])
      ++same;
    return same == text.size();
  };
  EXPECT_GT(difference_of(hasty), 4.5);
}

} // namespace
} // namespace postrider
