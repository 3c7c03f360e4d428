#include "store/maintenance/resealing.hpp"

#include "store/bench/bench_rows.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/kept_answer.hpp"
#include "store/error.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <numeric>

using namespace postrider;
using postrider::testing::backlog;
using store::box_of;

namespace {

/// Endpoints whose secrets an older master key has sealed.
class Resealing : public ::testing::Test,
                  protected postrider::testing::backlog {
protected:
  static constexpr std::size_t many = 30;

  Resealing() {
    store::bench_rows{url}.make_idle(
        {"t", "https://receiver.example/", many, older});
  }

  /// How many endpoints can be signed for with these keys.
  std::int64_t readable(const std::string& keys) {
    store::reader in{url};
    in.use_secret_key(keys);
    const auto all = in.endpoints_since(0, 1'000);
    return std::ranges::count_if(all, [](const endpoint_ptr& one) {
      return !one->locked && one->keys.size() == 1;
    });
  }
  /// Until a round is over.
  static store::resealer::outcome round(store::resealer& work, int limit) {
    store::resealer::outcome sum;
    while (!sum.over) {
      const auto now = work.step(limit);
      sum = {sum.resealed + now.resealed, sum.unreadable + now.unreadable,
             now.over};
    }
    return sum;
  }

  const std::string older = std::string(32, 'o');
  const std::string newer = std::string(32, 'n');
};

// L-07
TEST_F(Resealing, MayEndAnywhereAndGoOnLater) {
  {
    store::resealer first{url, box_of(newer + older)};
    EXPECT_EQ(first.step(7).resealed, 7);
  }
  EXPECT_EQ(readable(newer), 7);
  EXPECT_EQ(readable(older), 23);
  EXPECT_EQ(readable(newer + older), 30) << "what the nodes have";
  store::resealer second{url, box_of(newer + older)};
  const auto done = round(second, 7);
  EXPECT_EQ(done.resealed, 23);
  EXPECT_EQ(done.unreadable, 0);
  EXPECT_EQ(readable(newer), 30);
  second.begin_again();
  EXPECT_EQ(round(second, 7).resealed, 0);
}

TEST_F(Resealing, WaitsForNobody) {
  pqxx::connection link{url};
  pqxx::work rotation{link};
  rotation.exec("select from postrider.endpoint_secret "
                "order by id desc limit 3 for update");
  store::resealer work{url, box_of(newer + older)};
  EXPECT_EQ(round(work, 10).resealed, 27);
  rotation.commit();
  work.begin_again();
  EXPECT_EQ(round(work, 10).resealed, 3);
}

// A call that is repeated after the rotation gets its first answer.
TEST_F(Resealing, BringsAnswersThatAreKeptUnderTheNewKey) {
  const auto call = [](int number) {
    return store::call_key{number % 2 ? "t" : "", std::to_string(number),
                           std::string(32, 'a')};
  };
  store::catalog before{url};
  before.use_secret_key(older);
  for (int i = 0; i < 25; ++i) {
    store::begin_call(before, call(i));
    store::keep_answer(before, call(i), {201, {}, std::to_string(i)});
  }
  store::begin_call(before, call(25)); // is not answered yet
  auto keys = store::sealing_keys(url, box_of(newer + older));
  EXPECT_EQ(keys.at(1).answers, 25);
  store::resealer work{url, box_of(newer + older)};
  auto done = round(work, 10);
  EXPECT_EQ(done.resealed, 30 + 25);
  work.begin_again();
  EXPECT_EQ(round(work, 10).resealed, 0);
  keys = store::sealing_keys(url, box_of(newer + older));
  EXPECT_EQ(keys.at(0).answers, 25);
  EXPECT_EQ(keys.at(1).answers, 0);
  store::catalog after{url};
  after.use_secret_key(newer);
  for (int i = 0; i < 25; ++i)
    EXPECT_EQ(store::begin_call(after, call(i)).answer.body, std::to_string(i));
}

TEST_F(Resealing, LeavesWhatItCantOpenAsItIs) {
  store::resealer work{url, box_of(newer)};
  const auto done = round(work, 10);
  EXPECT_EQ(done.resealed, 0);
  EXPECT_EQ(done.unreadable, 30);
  EXPECT_EQ(readable(older), 30);
}

TEST_F(Resealing, TellsWhichKeysAreInUse) {
  store::resealer{url, box_of(newer + older)}.step(7);
  auto keys = store::sealing_keys(url, box_of(newer + older));
  ASSERT_EQ(keys.size(), 2U);
  EXPECT_TRUE(keys[0].seals && keys[0].at_hand);
  EXPECT_EQ(keys[0].secrets, 7);
  EXPECT_FALSE(keys[1].seals);
  EXPECT_EQ(keys[1].secrets, 23);
  keys = store::sealing_keys(url, box_of(newer));
  ASSERT_EQ(keys.size(), 2U);
  EXPECT_FALSE(keys[1].at_hand);
  EXPECT_EQ(keys[1].secrets, 23);
  EXPECT_THROW(box_of("short"), store::error);
}

} // namespace
