#include "actors/ingest/ingester.hpp"

#include "tests/actors/actor_fixture.hpp"
#include "tests/actors/fakes.hpp"

#include <deque>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;
using verdict = ingest_status;

struct store_script {
  std::vector<std::size_t> commits; ///< how many calls each had
  bool away = false;
  bool distributed = false;
};

/// Holds each commit until `free`, then answers its calls with as many results
/// as they brought events.
using fake_store_actor =
    actors::ingest_store_actor::extend<caf::reacts_to<atom::free>>;

struct fake_store_state {
  std::deque<std::pair<caf::typed_response_promise<actors::fresh_ptr>,
                       actors::ingest_batch>>
      open;
};

fake_store_actor::behavior_type
fake_store(fake_store_actor::stateful_pointer<fake_store_state> self,
           store_script* script) {
  return {
      [=](atom::ingest,
          const actors::ingest_batch& batch) -> caf::result<actors::fresh_ptr> {
        script->commits.push_back(batch.size());
        auto promise = self->make_response_promise<actors::fresh_ptr>();
        self->state.open.emplace_back(promise, batch);
        return promise;
      },
      [=](atom::free) {
        auto [promise, batch] = std::move(self->state.open.front());
        self->state.open.pop_front();
        if (script->away) {
          promise.deliver(away());
          return;
        }
        for (const auto& call : batch)
          call->finish(verdict::stored,
                       std::vector<ingest_result>(call->count()));
        promise.deliver(std::make_shared<const actors::fresh_batch>(
            actors::fresh_batch{{}, {}, script->distributed}));
      },
  };
}

struct answer {
  verdict how;
  std::size_t results;
  friend bool operator==(const answer&, const answer&) = default;
};

class Ingester : public testing::actor_fixture {
protected:
  Ingester() {
    inbox_->read_by(keep(system.spawn(testing::fake_reader, &reader_)));
  }

  actors::ingester_options options() {
    actors::ingester_options out;
    out.most = 10;
    out.patience = 5s;
    out.log = no_log();
    out.counters = std::make_shared<actors::counters>();
    out.inbox = inbox_;
    return out;
  }

  /// A call that brings so many events, without letting anything run.
  void call(std::size_t events) {
    const auto at = answers_.size();
    answers_.emplace_back();
    inbox_->put(std::make_shared<actors::ingest_call>(
        std::vector<new_event>(events),
        [this, at](verdict how, std::vector<ingest_result> got) {
          answers_[at].push_back({how, got.size()});
        }));
  }

  void commit() { tell(store_, atom::free_v); }

  using answer_list = std::vector<answer>;

  store_script script_;
  testing::reader_record reader_;
  std::vector<answer_list> answers_; ///< all that each call got
  std::shared_ptr<actors::ingest_inbox> inbox_ =
      std::make_shared<actors::ingest_inbox>();
  fake_store_actor store_ = keep(system.spawn(fake_store, &script_));
  actors::ingester_actor ingester_ =
      keep(actors::spawn_ingester(system, options(), {store_}));
};

TEST_F(Ingester, CommitsALoneCallAtOnce) {
  call(1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1}));
  commit();
  EXPECT_EQ(answers_[0], (answer_list{{verdict::stored, 1}}));
  EXPECT_EQ(reader_.commits, 1);
}

TEST_F(Ingester, LetsCallsThatArriveDuringACommitShareTheNext) {
  call(1);
  settle();
  for (int i = 0; i < 4; ++i)
    call(2);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1}));
  commit();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1, 4}));
}

TEST_F(Ingester, LetsCallsThatCameTogetherShareOneCommit) {
  for (int i = 0; i < 5; ++i)
    call(1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{5}));
}

// Where many producers wait for their answers before they send again, the
// first of them would have a commit to itself.
TEST_F(Ingester, WaitsForMostOfACrowdLikeTheLastForHalfACommitsTime) {
  for (int i = 0; i < 4; ++i)
    call(1);
  settle();
  pass(4ms);
  commit();
  call(1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{4})) << "one of four";
  call(1);
  call(1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{4, 3}));
  pass(4ms);
  commit();
  call(1);
  settle();
  pass(1ms);
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{4, 3}));
  pass(1ms);
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{4, 3, 1}));
}

TEST_F(Ingester, OnCitusMergesTwoGroupsOfCallersThatTakeTurns) {
  script_.distributed = true;
  for (int group = 0; group < 2; ++group) {
    call(4);
    settle();
    pass(20ms);
  }
  commit();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1}));
  call(4);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1, 2}));
}

TEST_F(Ingester, IsToldAgainOfACrowdThatGrows) {
  actors::ingest_inbox inbox;
  int told = 0;
  const auto taker = keep(system.spawn(
      [](actors::ingester_actor::pointer,
         int* times) -> actors::ingester_actor::behavior_type {
        return {[=](atom::ingest) { ++*times; },
                [](atom::apply, const actors::live_options_ptr&) {},
                [](atom::tick) {}, [](atom::again) {}};
      },
      &told));
  inbox.open(taker, std::make_shared<actors::counters>());
  for (int i = 0; i < 16; ++i)
    inbox.put(std::make_shared<actors::ingest_call>(std::vector<new_event>(1),
                                                    [](auto, const auto&) {}));
  settle();
  EXPECT_EQ(told, 5) << "at 1, 2, 4, 8 and 16";
}

class PacedIngester : public Ingester {
protected:
  PacedIngester() {
    auto paced = options();
    paced.most = 500;
    paced.commit_interval = 10ms;
    ingester_ = keep(actors::spawn_ingester(system, paced, {store_}));
  }

  /// Lets time pass, with commits that take none.
  void run_for(std::chrono::milliseconds span) {
    for (; span >= 0ms; span -= 1ms) {
      settle();
      for (; ended_ < script_.commits.size(); ++ended_)
        commit();
      if (span > 0ms)
        pass(1ms);
    }
  }

  void publish_steadily(int calls) {
    for (int i = 0; i < calls; ++i) {
      call(1);
      run_for(2ms);
    }
  }

  std::size_t ended_ = 0;
};

TEST_F(PacedIngester, CommitsSteadyTrafficOncePerInterval) {
  publish_steadily(100);
  const auto before = script_.commits.size();
  publish_steadily(100);
  EXPECT_EQ(script_.commits.size() - before, 20u);
  run_for(10ms);
  EXPECT_EQ(answers_.back().size(), 1u);
  run_for(10ms);
  call(1);
  run_for(0ms);
  EXPECT_EQ(answers_.back().size(), 1u) << "a lone call does not wait";
}

TEST_F(PacedIngester, DoesNotHoldBackALargeCommit) {
  publish_steadily(100);
  for (int i = 0; i < 3; ++i) {
    call(64);
    run_for(0ms);
    EXPECT_EQ(answers_.back().size(), 1u);
  }
}

// -- a second connection -----------------------------------------------------

class IngesterOfTwo : public Ingester {
protected:
  IngesterOfTwo() {
    ingester_ =
        keep(actors::spawn_ingester(system, options(), {store_, other_store_}));
    call(1);
    settle();
  }
  std::size_t commits() const {
    return script_.commits.size() + other_.commits.size();
  }

  store_script other_;
  fake_store_actor other_store_ = keep(system.spawn(fake_store, &other_));
};

TEST_F(IngesterOfTwo, IsForWhatHasWaitedBehindALongCommit) {
  ASSERT_EQ(commits(), 1u);
  call(1);
  settle();
  pass(4ms);
  EXPECT_EQ(commits(), 1u);
  call(1);
  pass(1ms);
  EXPECT_EQ(commits(), 2u) << "both, when the first has waited for 5 ms";
  EXPECT_EQ(script_.commits.size(), 1u);
}

TEST_F(IngesterOfTwo, IsUsedAtOnceBesideALargePayload) {
  tell(other_.commits.empty() ? store_ : other_store_, atom::free_v);
  std::vector<new_event> large(1);
  large[0].payload.resize(2 << 20);
  inbox_->put(std::make_shared<actors::ingest_call>(std::move(large),
                                                    [](auto, const auto&) {}));
  settle();
  call(1);
  settle();
  EXPECT_EQ(commits(), 3u);
}

TEST_F(IngesterOfTwo, IsForAFullCommit) {
  call(4);
  call(5);
  settle();
  EXPECT_EQ(commits(), 1u);
  call(1);
  settle();
  EXPECT_EQ(commits(), 2u);
}

TEST_F(IngesterOfTwo, IsLeftAloneWhereCommitsAreShort) {
  for (int i = 0; i < 5; ++i) {
    call(1);
    settle();
    tell(other_.commits.empty() ? store_ : other_store_, atom::free_v);
    pass(1ms);
  }
  EXPECT_EQ(commits(), 6u);
  EXPECT_TRUE(script_.commits.empty() || other_.commits.empty());
}

TEST_F(Ingester, UsesTheReserveOnlyForAnotherTenantBehindALongCommit) {
  store_script reserve;
  auto with_reserve = options();
  with_reserve.reserve = keep(system.spawn(fake_store, &reserve));
  keep(actors::spawn_ingester(system, with_reserve, {store_}));
  call(1);
  settle();
  call(1);
  pass(50ms);
  EXPECT_TRUE(reserve.commits.empty());
  inbox_->put(std::make_shared<actors::ingest_call>(
      std::vector<new_event>(1,
                             [] {
                               new_event other;
                               other.tenant = "other";
                               return other;
                             }()),
      [](auto, const auto&) {}));
  pass(10ms);
  EXPECT_EQ(reserve.commits, (std::vector<std::size_t>{1}));
  inbox_->close();
}

// -- answers -----------------------------------------------------------------

TEST_F(Ingester, AnswersEachCallOnceWithItsOwn) {
  call(1);
  settle();
  for (auto events : {3, 1, 2})
    call(static_cast<std::size_t>(events));
  settle();
  commit();
  commit();
  EXPECT_EQ(answers_[1], (answer_list{{verdict::stored, 3}}));
  EXPECT_EQ(answers_[2], (answer_list{{verdict::stored, 1}}));
  EXPECT_EQ(answers_[3], (answer_list{{verdict::stored, 2}}));
}

// PG-17
TEST_F(Ingester, KeepsACommitWithinItsSize) {
  for (int i = 0; i < 4; ++i)
    call(4);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{2}));
  commit();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{2, 2}));
}

TEST_F(Ingester, LetsALargerCallGoAlone) {
  call(25);
  call(1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{1}));
  commit();
  EXPECT_EQ(answers_[0], (answer_list{{verdict::stored, 25}}));
}

TEST_F(Ingester, AnswersAllCallsOfAFailedCommitAsUnavailable) {
  script_.away = true;
  call(1);
  call(2);
  settle();
  commit();
  for (const auto& got : answers_)
    EXPECT_EQ(got, (answer_list{{verdict::unavailable, 0}}));
  EXPECT_EQ(reader_.commits, 0);
  script_.away = false;
  call(1);
  settle();
  commit();
  EXPECT_EQ(answers_[2], (answer_list{{verdict::stored, 1}}));
}

TEST_F(Ingester, AnswersOnceWhenItsPatienceEnds) {
  call(1);
  settle();
  pass(5'001ms);
  EXPECT_EQ(answers_[0], (answer_list{{verdict::unavailable, 0}}));
  commit();
  EXPECT_EQ(answers_[0].size(), 1u);
}

TEST_F(Ingester, AnswersWhatWaitsAndWhatComesWhenItsInboxIsClosed) {
  call(1);
  settle();
  call(1);
  settle();
  inbox_->close();
  call(1);
  EXPECT_TRUE(answers_[0].empty()) << "it may still be committed";
  EXPECT_EQ(answers_[1], (answer_list{{verdict::unavailable, 0}}));
  EXPECT_EQ(answers_[2], (answer_list{{verdict::unavailable, 0}}));
}

TEST_F(Ingester, LimitsThePayloadBytesOfTheQueueAndOfEachCommit) {
  const auto overloaded = std::make_shared<int>(0);
  const auto put_one_mib = [&] {
    std::vector<new_event> events(1);
    events[0].payload.resize(1 << 20);
    inbox_->put(std::make_shared<actors::ingest_call>(
        std::move(events), [overloaded](verdict how, const auto&) {
          *overloaded += how == verdict::overloaded;
        }));
  };
  for (int i = 0; i < 129; ++i)
    put_one_mib();
  EXPECT_EQ(*overloaded, 1);
  settle();
  EXPECT_EQ(script_.commits, (std::vector<std::size_t>{2}));
  commit();
  put_one_mib();
  EXPECT_EQ(*overloaded, 1);
}

} // namespace
} // namespace postrider
