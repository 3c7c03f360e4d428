#include "tests/actors/partition/partition_guards_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

/// Changes of an endpoint, and deadlines, that meet deliveries in memory.
class PartitionUpdates : public partition_guards_fixture {
protected:
  /// Makes the next version, which the partition actor is not told of.
  void edit(const std::function<void(endpoint&)>& how) {
    auto fresh = std::make_shared<endpoint>(*endpoint_);
    ++fresh->version;
    how(*fresh);
    endpoint_ = fresh;
  }
  void update(const std::function<void(endpoint&)>& how) {
    edit(how);
    tell(partition_, atom::endpoints_v, actors::endpoint_list{endpoint_});
  }

  static void relocate(endpoint& to) {
    to.target = std::get<url>(parse_url("http://elsewhere.test/"));
  }
  static void pause(endpoint& to) {
    to.health.paused = true;
    ++to.health.revision;
  }
  static void batch(endpoint& to) { to.batch = batch_limits{.max_events = 2}; }
  static void make_strict(endpoint& to) { to.order = ordering::strict; }

  static delivery expiring(delivery row) {
    row.remaining = 1500ms;
    return row;
  }
  /// A row that has waited in the database, behind `predecessor`.
  static delivery released(std::int64_t id, std::int64_t predecessor) {
    auto row = sample_row(id);
    row.due = 1;
    row.after = predecessor;
    return row;
  }

  void defer(std::size_t job) { answer(job, broken(attempt_error::cancelled)); }
  std::string last_host() const {
    return jobs_.back().request.to->target->host;
  }
};

// -- the latest version ------------------------------------------------------

TEST_F(PartitionUpdates, ADeferredDeliveryGoesToTheNewUrl) {
  claim({sample_row(1)});
  update(relocate);
  defer(0);
  pass(2s);
  ASSERT_EQ(sent(), (id_list{1, 1}));
  EXPECT_EQ(last_host(), "elsewhere.test");
}

TEST_F(PartitionUpdates, ADeferredDeliveryThatWasCancelledIsNotSent) {
  claim({sample_row(1)});
  update([](endpoint& to) { to.withdrawn = {1}; });
  defer(0);
  ASSERT_EQ(settled(), (id_list{1}));
  EXPECT_EQ(last().reason, end_reason::withdrawn);
  pass(2s);
  EXPECT_EQ(sent(), (id_list{1}));
}

TEST_F(PartitionUpdates, ADeferredBatchOfADeletedEndpointIsNotSent) {
  edit(batch);
  claim({sample_row(1), sample_row(2)});
  update([](endpoint& to) { to.deleted = true; });
  defer(0);
  pass(2s);
  EXPECT_EQ(jobs_.size(), 1U);
  ASSERT_EQ(settled().size(), 2U);
  for (const auto& one : record_.settled)
    EXPECT_EQ(one.reason, end_reason::endpoint_deleted);
}

TEST_F(PartitionUpdates, ADeferredDeliveryFollowsItsEndpointToAnotherOwner) {
  claim({sample_row(1)});
  update([](endpoint& to) {
    to.group = 5;
    to.partition = 8;
  });
  defer(0);
  pass(2s);
  EXPECT_EQ(sent(), (id_list{1}));
  ASSERT_EQ(settled(), (id_list{1}));
  EXPECT_EQ(last().then, store::settlement::step::forward);
}

TEST_F(PartitionUpdates, ASuccessorKnowsTheUpdatesOfItsPredecessor) {
  claim({sample_row(1)});
  update(relocate);
  caf::anon_send_exit(partition_, caf::exit_reason::unhandled_exception);
  settle();
  partition_ = keep(actors::spawn_partition(
      system, options(), {worker_, reader_, supervisor_, health_, leases_}));
  renew(1h);
  defer(0);
  pass(2s);
  ASSERT_EQ(sent(), (id_list{1, 1}));
  EXPECT_EQ(last_host(), "elsewhere.test");
}

TEST_F(PartitionUpdates, ARowThatWasReadBeforeAnUpdateUsesIt) {
  const auto stale = work_of(sample_row(2));
  claim({sample_row(1)});
  update(relocate);
  tell(partition_, atom::claimed_v, actors::work_list{stale});
  answer(0, answered(200));
  ASSERT_EQ(sent(), (id_list{1, 2}));
  EXPECT_EQ(last_host(), "elsewhere.test");
}

TEST_F(PartitionUpdates, AnOlderVersionReplacesNothing) {
  const auto old = endpoint_;
  claim({sample_row(1), sample_row(2)});
  update(relocate);
  tell(partition_, atom::clock_v, actors::clock_list{{old, false}});
  tell(partition_, atom::endpoints_v, actors::endpoint_list{old});
  answer(0, answered(200));
  ASSERT_EQ(sent(), (id_list{1, 2}));
  EXPECT_EQ(last_host(), "elsewhere.test");
}

// -- a health record that holds deliveries -----------------------------------

TEST_F(PartitionUpdates, NothingStartsBetweenAPauseAndThePermit) {
  edit([](endpoint& to) { to.max_in_flight = 1; });
  claim_side_by_side(1, 2);
  update([](endpoint& to) {
    pause(to);
    to.max_in_flight = 2;
  });
  EXPECT_EQ(sent(), (id_list{1}));
  ASSERT_FALSE(read_.gates.empty());
  EXPECT_EQ(read_.gates.back().given_back, (id_list{2}));
}

TEST_F(PartitionUpdates, NothingStartsAfterAPauseThatTheClockReports) {
  claim({sample_row(1), sample_row(2)});
  edit(pause);
  caf::anon_send(partition_, atom::clock_v,
                 actors::clock_list{{endpoint_, false}});
  answer(0, answered(200));
  EXPECT_EQ(sent(), (id_list{1}));
}

TEST_F(PartitionUpdates, APermitFromBeforeAPauseStartsNothing) {
  edit([](endpoint& to) { to.rate = 10; });
  claim({sample_row(1)});
  pass(1s);
  answer(0, answered(200));
  // The token for 2 is on its way when 3 brings the pause.
  caf::anon_send(partition_, atom::claimed_v,
                 actors::work_list{work_of(sample_row(2))});
  edit(pause);
  claim({sample_row(3)});
  EXPECT_EQ(sent(), (id_list{1}));
}

// -- a Retry-After that the circuit breaker has yet to hear of ----------------

attempt_result retry_after_a_minute() {
  auto out = answered(429);
  out.headers.push_back({"retry-after", "60"});
  return out;
}

TEST_F(PartitionUpdates, ARowThatArrivesRightAfterARetryAfterWaits) {
  claim({sample_row(1)});
  jobs_.at(0).reply_to->deliver(retry_after_a_minute());
  claim({sample_row(2)});
  EXPECT_EQ(sent(), (id_list{1}));
}

TEST_F(PartitionUpdates, APermitFromBeforeARetryAfterStartsNothing) {
  edit([](endpoint& to) { to.rate = 10; });
  claim({sample_row(1)});
  pass(1s);
  // The token for 2 is on its way when the response arrives.
  caf::anon_send(partition_, atom::claimed_v,
                 actors::work_list{work_of(sample_row(2, 1, 2))});
  answer(0, retry_after_a_minute());
  EXPECT_EQ(sent(), (id_list{1}));
}

// -- waiting deliveries that may not be sent any more ------------------------

TEST_F(PartitionUpdates, ADeletionEndsWhatWaitsAtOnce) {
  claim({sample_row(1), sample_row(2), sample_row(3)});
  update([](endpoint& to) { to.deleted = true; });
  ASSERT_EQ(settled(), (id_list{2, 3}));
  EXPECT_EQ(last().reason, end_reason::endpoint_deleted);
}

TEST_F(PartitionUpdates, ARowThatArrivesCancelledDoesNotWaitForItsTurn) {
  claim({sample_row(1)});
  update([](endpoint& to) { to.withdrawn = {2}; });
  claim({sample_row(2)});
  ASSERT_EQ(settled(), (id_list{2}));
  EXPECT_EQ(last().reason, end_reason::withdrawn);
}

TEST_F(PartitionUpdates, ADeadlineEndsWhatWaitsButNotWhatIsInFlight) {
  claim({expiring(sample_row(1)), expiring(sample_row(2)), sample_row(3)});
  pass(1s);
  EXPECT_TRUE(settled().empty());
  pass(1s);
  ASSERT_EQ(settled(), (id_list{2}));
  EXPECT_EQ(last().reason, end_reason::expired);
  EXPECT_FALSE(last().sent);
  answer(0, answered(200));
  EXPECT_EQ(last().state, delivery_state::succeeded);
  EXPECT_EQ(sent(), (id_list{1, 3}));
}

TEST_F(PartitionUpdates, ADeadlineEndsWhatWaitsForARateLimit) {
  edit([](endpoint& to) { to.rate = 0.01; });
  claim({sample_row(1, 1, 1), expiring(sample_row(2, 1, 2))});
  pass(2s);
  ASSERT_EQ(settled(), (id_list{2}));
  EXPECT_EQ(last().reason, end_reason::expired);
}

TEST_F(PartitionUpdates, ADeadlineEndsWhatWaitsForAMasterKey) {
  edit([](endpoint& to) { to.locked = true; });
  claim({expiring(sample_row(1)), sample_row(2)});
  pass(2s);
  EXPECT_EQ(settled(), (id_list{1}));
  update([](endpoint& to) { to.locked = false; });
  EXPECT_EQ(sent(), (id_list{2}));
}

TEST_F(PartitionUpdates, AnEndInTheMiddleOfAStrictStreamLetsNothingPass) {
  edit(make_strict);
  claim({released(1, 0), expiring(released(2, 1))});
  const auto follower = work_of(released(3, 2));
  pass(2s);
  ASSERT_EQ(settled(), (id_list{2}));
  answer(0, answered(500));
  tell(partition_, atom::claimed_v, actors::work_list{follower});
  EXPECT_EQ(sent(), (id_list{1}));
  EXPECT_EQ(last().delivery, 3);
  EXPECT_EQ(last().then, store::settlement::step::block);
}

// -- which deliveries in memory a strict stream relies on ---------------------

/// Delivery 1 has failed, and is only in the database.
class StrictPredecessors : public PartitionUpdates {
protected:
  void expect_blocked(const actors::work& follower) {
    tell(partition_, atom::claimed_v, actors::work_list{follower});
    ASSERT_FALSE(settled().empty());
    EXPECT_EQ(last().delivery, follower.row.id);
    EXPECT_EQ(last().then, store::settlement::step::block);
  }
};

TEST_F(StrictPredecessors, ADeliveryInBetweenDoesNotHideTheFailure) {
  edit(make_strict);
  claim({sample_row(2)});
  expect_blocked(work_of(released(3, 1)));
}

TEST_F(StrictPredecessors, NorDoesARetryThatStartedUnderFifo) {
  claim({released(2, 0)});
  update(make_strict);
  expect_blocked(work_of(released(3, 2)));
}

TEST_F(StrictPredecessors, NorDoesARetryThatWasReadUnderFifo) {
  const auto stale = work_of(released(2, 0));
  claim({sample_row(9, 1, 9)});
  update(make_strict);
  tell(partition_, atom::claimed_v, actors::work_list{stale});
  expect_blocked(work_of(released(3, 2)));
}

TEST_F(StrictPredecessors, NorDoesTheSuccessOfSuchARetry) {
  claim({released(2, 0)});
  update(make_strict);
  const auto follower = work_of(released(3, 2));
  answer(0, answered(200));
  expect_blocked(follower);
}

TEST_F(StrictPredecessors, NorDoesARetryFromBeforeTheEndpointJoinedAGroup) {
  edit(make_strict);
  claim({released(2, 0)});
  update([&](endpoint& to) {
    to.group = 5;
    to.partition = options().lease.partition;
  });
  expect_blocked(work_of(released(3, 2)));
}

TEST_F(StrictPredecessors, BecomingStrictBlocksWhatWaits) {
  claim({sample_row(2), sample_row(3), sample_row(4)});
  update(make_strict);
  ASSERT_EQ(settled(), (id_list{3, 4}));
  EXPECT_EQ(last().then, store::settlement::step::block);
  answer(0, answered(200));
  EXPECT_EQ(sent(), (id_list{2}));
}

TEST_F(StrictPredecessors, BecomingStrictBlocksWhatWasReadBefore) {
  const auto stale = work_of(sample_row(2));
  claim({sample_row(9, 1, 9)});
  update(make_strict);
  expect_blocked(stale);
}

TEST_F(StrictPredecessors, AFailureOfARequestFromBeforeTheChangeBlocks) {
  claim({sample_row(2)});
  update(make_strict);
  claim({sample_row(3)});
  answer(0, answered(500));
  EXPECT_EQ(sent(), (id_list{2}));
  EXPECT_EQ(last().delivery, 3);
  EXPECT_EQ(last().then, store::settlement::step::block);
}

TEST_F(PartitionUpdates, AStrictStreamFollowsARetryWithoutBlocking) {
  edit(make_strict);
  claim({released(1, 0), released(2, 1)});
  const auto follower = work_of(released(3, 2));
  answer(0, answered(200));
  answer(1, answered(200));
  tell(partition_, atom::claimed_v, actors::work_list{follower});
  EXPECT_EQ(sent(), (id_list{1, 2, 3}));
}

// -- erasure -----------------------------------------------------------------

TEST_F(PartitionUpdates, AnErasedMemberDropsTheResponseOfTheWholeBatch) {
  edit(batch);
  claim({sample_row(1), sample_row(2)});
  update([](endpoint& to) { to.withdrawn = {2, -2}; });
  auto echo = answered(503);
  echo.body_excerpt = "both payloads";
  answer(0, echo);
  ASSERT_EQ(settled(), (id_list{1, 2}));
  EXPECT_EQ(record_.settled[0].state, delivery_state::retrying);
  EXPECT_EQ(record_.settled[1].state, delivery_state::cancelled);
  for (const auto& one : record_.settled)
    EXPECT_EQ(one.response, "");
}

} // namespace
} // namespace postrider
