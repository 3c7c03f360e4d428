#include "tests/actors/reader/reader_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

class ReaderRest : public reader_fixture {
protected:
  /// Takes the first partitions, and has nothing to do for a while.
  driver& rest_with(std::uint16_t partitions) {
    for (std::uint16_t partition = 0; partition < partitions; ++partition)
      drive(partition);
    own();
    pass(5s);
    world_.asked.clear();
    return *owned_.at(0);
  }
};

TEST_F(ReaderRest, AsksLittleWithoutWork) {
  rest_with(64);
  pass(12s);
  EXPECT_EQ(world_.asked["peek"], 0);
  EXPECT_LE(world_.asked["due"], 4);
  EXPECT_GE(world_.asked["due"], 2) << "the fallback";
  EXPECT_LE(world_.asked["changed"], 4);
  EXPECT_LE(world_.asked["sweep"], 4);
  EXPECT_GE(world_.asked["clock"], 11);
  EXPECT_LE(world_.asked["rest"], 20);
}

TEST_F(ReaderRest, FindsANewRowWithinTheLongestPoll) {
  auto& zero = rest_with(64);
  for (int round = 0; round < 10; ++round) {
    const auto id = world_.add();
    pass(options().poll_max);
    ASSERT_EQ(std::exchange(zero.seen.claimed, {}), id_list{id});
    finish(id);
    pass(2s + round * 13ms);
  }
}

TEST_F(ReaderRest, EndsAtOnceWhenItIsWoken) {
  auto& zero = rest_with(64);
  const auto id = world_.add();
  const auto cancelled = world_.rest_cancelled;
  ASSERT_FALSE(cancelled.stop_requested());
  tell(reader_, atom::wake_v);
  EXPECT_TRUE(cancelled.stop_requested()) << "a real store would sleep on";
  EXPECT_EQ(zero.seen.claimed, id_list{id});
}

TEST_F(ReaderRest, DoesNotBeginWhileACommitMayComeLate) {
  auto& zero = rest_with(64);
  const auto slow = world_.table.begin();
  const auto first = world_.table.draw(slow, sample_row(0, 2));
  const auto second = world_.add();
  pass(100ms);
  finish(second);
  pass(5s);
  world_.table.commit(slow);
  pass(options().poll_max);
  EXPECT_EQ(zero.seen.claimed, (id_list{second, first}));
}

TEST_F(ReaderRest, NoticesAnOutageAndItsEnd) {
  auto& zero = rest_with(64);
  world_.away = true;
  pass(options().poll_max);
  EXPECT_FALSE(counters_->storage_up);
  world_.away = false;
  const auto id = world_.add();
  pass(1s);
  EXPECT_EQ(zero.seen.claimed, id_list{id});
}

TEST_F(ReaderRest, SweepsEveryPartitionAsOftenAsWithWork) {
  const auto id = world_.add(1, 40);
  world_.table.hold(id, false);
  rest_with(64);
  world_.table.retry(id, 5); // due long ago
  pass(64 * options().sweep_every + 1s);
  EXPECT_EQ(owned_.at(40)->seen.claimed, id_list{id});
}

} // namespace
} // namespace postrider
