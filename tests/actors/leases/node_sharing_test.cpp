#include "tests/actors/leases/node_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;
using actors::id_list;

/// A node among others that are all of the current release.
class NodeSharing : public node_fixture {
protected:
  NodeSharing() {
    world_.has_older_node = false;
    pass(2s);
  }

  void let_another_join() {
    world_.live_nodes = 2;
    world_.other_is_joining = true;
    pass(2'100ms);
  }

  void restart_node(bool fast_takeover) {
    kill(node_);
    auto with = options();
    with.fast_takeover = fast_takeover;
    node_ = keep(actors::spawn_node_supervisor(system, with, store_, reader_,
                                               health_, {worker_}));
    pass(500ms);
  }
};

TEST_F(NodeSharing, HandsOverAllButTheEndpointsWithRequestsInFlight) {
  start_attempt(3, 1, 7);
  start_attempt(3, 2, 8);
  let_another_join();
  EXPECT_FALSE(world_.held.contains(3));
  EXPECT_EQ(world_.handed.at(3).busy, (id_list{7, 8}));
  pass(10s);
  finish_attempt(0);
  EXPECT_EQ(world_.handed.at(3).busy, id_list{8});
  finish_attempt(1);
  EXPECT_TRUE(world_.handed.empty());
  EXPECT_EQ(record_.settled.size(), 2u);
}

TEST_F(NodeSharing, HandsOverOnlyOnceEarlierOutcomesAreRecorded) {
  start_attempt(3, 1, 7);
  start_attempt(3, 2, 8);
  record_.away = true;
  finish_attempt(0);
  let_another_join();
  EXPECT_TRUE(world_.held.contains(3));
  record_.away = false;
}

TEST_F(NodeSharing, ARestartedSupervisorFinishesAHandover) {
  start_attempt(3, 1, 7);
  let_another_join();
  restart_node(false);
  EXPECT_EQ(read(), (partitions{0, 2}));
  EXPECT_EQ(world_.handed.at(3).busy, id_list{7});
  finish_attempt(0);
  EXPECT_EQ(record_.settled.size(), 1u);
  EXPECT_TRUE(world_.handed.empty());
}

TEST_F(NodeSharing, SendsToAReservedEndpointOnlyWhatIsReadAfterwards) {
  world_.reserved[1] = {7};
  pass(2s);
  const auto during = driver(1);
  start_attempt(1, 1, 7);
  start_attempt(1, 2, 8);
  ASSERT_EQ(jobs_.size(), 1u);
  EXPECT_EQ(jobs_[0].request.to->id, 8);

  world_.reserved[1] = {};
  pass(2s);
  EXPECT_NE(driver(1), during) << "so that the reader starts again";
  EXPECT_EQ(jobs_.size(), 1u);
  start_attempt(1, 1, 7);
  start_attempt(1, 2, 8);
  ASSERT_EQ(jobs_.size(), 2u) << "the one in flight is not repeated";
  EXPECT_EQ(jobs_[1].request.to->id, 7);
  EXPECT_EQ(counters_->restarts, 0u);
}

TEST_F(NodeSharing, StartsNothingWithoutItsLock) {
  restart_node(true);
  start_attempt(0);
  world_.away = true;
  pass(300ms);
  start_attempt(1);
  EXPECT_EQ(jobs_.size(), 1u);
  finish_attempt(0);
  EXPECT_EQ(record_.settled.size(), 1u) << "what was in flight goes on";
  world_.away = false;
  world_.reconnected = true;
  pass(300ms);
  EXPECT_EQ(jobs_.size(), 2u);
}

TEST_F(NodeSharing, StartsNothingOnANewConnectionBeforeItsHeartbeat) {
  restart_node(true);
  world_.reconnected = world_.hold = true;
  world_.held.erase(1); // taken meanwhile
  world_.others.insert(1);
  const auto lost = driver(1);
  pass(300ms);
  start_attempt(1);
  world_.hold = false;
  tell(store_, atom::free_v);
  pass(300ms);
  EXPECT_TRUE(jobs_.empty());
  EXPECT_NE(driver(1), lost);
}

TEST_F(NodeSharing, KeepsUnevenCountsUnlessANodeIsJoining) {
  world_.live_nodes = 2;
  pass(10s);
  EXPECT_EQ(world_.held.size(), 4u);
  let_another_join();
  EXPECT_EQ(world_.held.size(), 2u);
}

TEST_F(NodeSharing, PassesABusyPartitionToAnIdleNode) {
  const auto other = parse_uuid("01900000-0000-7000-8000-000000000002").value();
  world_.live_nodes = 2;
  world_.loads = {{other, 0, 0}};
  std::int64_t id = 0;
  for (int step = 0; step < 300 && world_.successors.empty(); ++step) {
    for (const auto partition : std::array<std::uint16_t, 3>{1, 1, 2}) {
      start_attempt(partition, ++id, partition);
      finish_attempt(jobs_.size() - 1);
    }
    pass(100ms);
  }
  EXPECT_EQ(world_.successors, (std::map<std::uint16_t, uuid>{{2, other}}));
}

} // namespace
} // namespace postrider
