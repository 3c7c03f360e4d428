#include "actors/live_options.hpp"
#include "actors/settle/settler.hpp"

#include "tests/actors/actor_fixture.hpp"
#include "tests/actors/fakes.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;
using id_list = std::vector<std::int64_t>;

struct store_script {
  /// What a batch meets; success when it says nothing.
  std::function<std::optional<caf::error>(const actors::settlement_list&)>
      meets;
  std::vector<id_list> written;
  int asked = 0;
  bool hold = false;
};

using fake_store_actor =
    actors::settle_store_actor::extend<caf::reacts_to<atom::free>>;

struct fake_store_state {
  std::vector<
      std::pair<caf::typed_response_promise<actors::settle_report>, id_list>>
      held;
};

fake_store_actor::behavior_type
fake_store(fake_store_actor::stateful_pointer<fake_store_state> self,
           store_script* script) {
  return {
      [=](atom::settle, const actors::settlement_list& batch)
          -> caf::result<actors::settle_report> {
        ++script->asked;
        if (script->meets)
          if (auto fault = script->meets(batch))
            return *fault;
        id_list ids;
        for (const auto& one : batch)
          ids.push_back(one.delivery);
        script->written.push_back(ids);
        if (!script->hold)
          return actors::settle_report{ids, {}};
        auto promise = self->make_response_promise<actors::settle_report>();
        self->state.held.emplace_back(promise, ids);
        return promise;
      },
      [=](atom::free) {
        for (auto& [promise, ids] : std::exchange(self->state.held, {}))
          promise.deliver(actors::settle_report{ids, {}});
      },
  };
}

/// Flushes and tells when it was answered.
using asker_actor = caf::typed_actor<caf::reacts_to<atom::flush>>;

asker_actor::behavior_type asker(asker_actor::pointer self,
                                 actors::settler_actor settler, int* answers) {
  return {
      [=](atom::flush) {
        self->request(settler, 3600s, atom::flush_v)
            .then([=](bool) { ++*answers; }, [](const caf::error&) {});
      },
  };
}

class Settler : public testing::actor_fixture {
protected:
  Settler() { settle(); }

  actors::settler_options options() {
    actors::settler_options out;
    out.most = 4;
    out.log = no_log();
    out.counters = counters_;
    out.box = box_;
    return out;
  }

  void settled(std::int64_t id) {
    store::settlement one;
    one.delivery = id;
    if (const auto whom = box_->put(one))
      tell(*whom, atom::settle_v);
  }

  id_list all_written() const {
    id_list out;
    for (const auto& batch : script_.written)
      out.insert(out.end(), batch.begin(), batch.end());
    return out;
  }

  std::shared_ptr<actors::outcome_box> make_box() {
    auto out = std::make_shared<actors::outcome_box>();
    out->read_by(reader_);
    return out;
  }

  void be_away() {
    script_.meets = [](const auto&) { return away(); };
  }
  void be_back() { script_.meets = nullptr; }

  actors::counters_ptr counters_ = std::make_shared<actors::counters>();
  store_script script_;
  reader_record reader_seen_;
  int flushed_ = 0;
  fake_store_actor store_ = keep(system.spawn(fake_store, &script_));
  actors::reader_actor reader_ = keep(system.spawn(fake_reader, &reader_seen_));
  std::shared_ptr<actors::outcome_box> box_ = make_box();
  actors::settler_actor settler_ =
      keep(actors::spawn_settler(system, options(), store_));
  asker_actor asker_ = keep(system.spawn(asker, settler_, &flushed_));
};

TEST_F(Settler, GathersForAFewMilliseconds) {
  settled(1);
  pass(2ms);
  settled(2);
  EXPECT_TRUE(script_.written.empty());
  pass(1ms);
  EXPECT_EQ(script_.written, (std::vector<id_list>{{1, 2}}));
  EXPECT_EQ(reader_seen_.left, (id_list{1, 2}));
}

class BusySettler : public Settler {
protected:
  BusySettler() {
    actors::live_options live;
    live.settle_max = 1'000;
    tell(settler_, atom::apply_v,
         std::make_shared<const actors::live_options>(live));
  }

  /// Outcomes for the endpoints 0 to `endpoints` - 1 in turn.
  void finish(int outcomes, int endpoints = 100) {
    for (int i = 0; i < outcomes; ++i) {
      store::settlement one;
      one.delivery = ++last_;
      one.endpoint = last_ % endpoints;
      one.prefetch_mark = 20;
      if (const auto whom = box_->put(one))
        tell(*whom, atom::settle_v);
    }
  }

  /// Milliseconds until the next write, with so many outcomes in each.
  int wait_at_rate(int outcomes, int endpoints = 100) {
    const auto before = script_.written.size();
    int waited = 0;
    for (; script_.written.size() == before && waited < 1'000; ++waited) {
      finish(outcomes, endpoints);
      pass(1ms);
    }
    return waited;
  }

  std::int64_t last_ = 0;
};

TEST_F(BusySettler, WaitsLongerOnlyUnderLoad) {
  const auto busy = wait_at_rate(5);
  EXPECT_GT(busy, 35);
  EXPECT_LE(busy, 40);
  finish(3);
  EXPECT_EQ(wait_at_rate(0), 3);
}

TEST_F(BusySettler, RecordsLightTrafficOncePerInterval) {
  for (int i = 0; i < 200; ++i) {
    finish(1);
    pass(5ms);
    ASSERT_LE(box_->waiting(), 8u);
  }
  EXPECT_EQ(script_.written.size(), 25u);
  pass(100ms);
  finish(1);
  EXPECT_EQ(wait_at_rate(0), 3) << "after a quiet period";
}

TEST_F(BusySettler, CutsTheIntervalShortForWhatOthersDependOn) {
  std::vector<store::settlement> urgent(4);
  for (auto& one : urgent)
    one.prefetch_mark = 20;
  urgent[0].state = delivery_state::retrying;
  urgent[0].wait = 999ms;
  urgent[1].then = store::settlement::step::advance;
  urgent[2].state = delivery_state::failed;
  urgent[3].prefetch_mark = 1;
  finish(1);
  pass(3ms);
  for (const auto& one : urgent) {
    finish(1);
    pass(10ms);
    ASSERT_EQ(box_->waiting(), 1u);
    tell(box_->put(one).value(), atom::settle_v);
    EXPECT_EQ(wait_at_rate(0), 3);
  }
}

TEST_F(BusySettler, KeepsTheIntervalForDistantRetriesAndTheirSuccesses) {
  std::vector<store::settlement> outcomes(2);
  outcomes[0].state = delivery_state::retrying;
  outcomes[0].wait = 5s;
  outcomes[1].attempts = 1;
  finish(1);
  pass(3ms);
  for (auto& one : outcomes) {
    one.prefetch_mark = 20;
    tell(box_->put(one).value(), atom::settle_v);
    EXPECT_EQ(wait_at_rate(0), 40);
  }
}

TEST_F(BusySettler, WritesAFullBatchWithoutWaitingForATick) {
  finish(999);
  EXPECT_TRUE(script_.written.empty());
  finish(1);
  EXPECT_EQ(all_written().size(), 1'000u);
}

TEST_F(BusySettler, CountsWhatArrivesWhileAWriteHangs) {
  script_.hold = true;
  finish(2);
  pass(10ms);
  finish(7);
  pass(1s);
  EXPECT_EQ(counters_->unsettled, 9u);
}

TEST_F(BusySettler, DoesNotWaitWhileAnEndpointsReadsAreHeldUp) {
  EXPECT_EQ(wait_at_rate(5, 1), 6);
  EXPECT_GT(wait_at_rate(5), 35);
}

TEST_F(Settler, WritesAFullBatchAtOnce) {
  for (std::int64_t id = 1; id <= 4; ++id)
    settled(id);
  EXPECT_EQ(script_.written, (std::vector<id_list>{{1, 2, 3, 4}}));
}

TEST_F(Settler, WritesOneBatchAtATime) {
  script_.hold = true;
  for (std::int64_t id = 1; id <= 10; ++id)
    settled(id);
  EXPECT_EQ(script_.asked, 1);
  EXPECT_EQ(counters_->unsettled, 10u);
  script_.hold = false;
  tell(store_, atom::free_v);
  pass(5ms);
  EXPECT_EQ(all_written(), (id_list{1, 2, 3, 4, 5, 6, 7, 8, 9, 10}));
  EXPECT_EQ(counters_->unsettled, 0u);
}

// G6, S3.53: an outcome waits for the database as long as the process lives.
TEST_F(Settler, KeepsEverythingWhileTheStoreFailsAndWritesItInOrder) {
  be_away();
  for (std::int64_t id = 1; id <= 9; ++id)
    settled(id);
  pass(20s);
  EXPECT_TRUE(reader_seen_.left.empty());
  EXPECT_EQ(counters_->unsettled, 9u);
  be_back();
  pass(3s);
  EXPECT_EQ(all_written(), (id_list{1, 2, 3, 4, 5, 6, 7, 8, 9}));
  EXPECT_EQ(reader_seen_.left, all_written());
  EXPECT_EQ(counters_->unsettled, 0u);
}

TEST_F(Settler, AsksLessAndLessOftenWhateverComesIn) {
  be_away();
  for (std::int64_t id = 1; id <= 200; ++id) {
    settled(id);
    pass(50ms);
  }
  // 50 ms, doubled up to 2 s, over ten seconds.
  EXPECT_LT(script_.asked, 16);
}

TEST_F(Settler, WritesABatchAgainAfterSilenceOfTheStore) {
  script_.hold = true;
  settled(1);
  pass(59s); // no answer: unknown, so once more
  script_.hold = false;
  pass(2s);
  EXPECT_EQ(all_written(), (id_list{1, 1}));
  EXPECT_EQ(reader_seen_.left, (id_list{1}));
}

TEST_F(Settler, HalvesAHopelessBatchSoThatNeighboursSurvive) {
  script_.meets = [](const actors::settlement_list& batch) {
    const bool bad = std::any_of(batch.begin(), batch.end(),
                                 [](const auto& o) { return o.delivery == 3; });
    return bad ? std::optional{hopeless()} : std::nullopt;
  };
  for (std::int64_t id = 1; id <= 6; ++id)
    settled(id);
  pass(1s);
  EXPECT_EQ(all_written(), (id_list{1, 2, 4, 5, 6}));
  // It stays in the reader's window: it was sent and is not sent again.
  EXPECT_EQ(reader_seen_.left, (id_list{1, 2, 4, 5, 6}));
  EXPECT_EQ(counters_->unsettled, 0u);
}

TEST_F(Settler, RetriesOneRejectedOutcomeAtATimeThenAllTheRest) {
  script_.meets = [](const auto&) { return hopeless(); };
  for (std::int64_t id = 1; id <= 3; ++id)
    settled(id);
  pass(1s);
  const auto before = script_.asked;
  pass(10s);
  EXPECT_EQ(script_.asked, before + 2);
  EXPECT_TRUE(reader_seen_.left.empty());
  script_.meets = [](const actors::settlement_list& batch) {
    const bool bad = std::ranges::count(batch, 3, &store::settlement::delivery);
    return bad ? std::optional{hopeless()} : std::nullopt;
  };
  pass(10s);
  EXPECT_EQ(all_written(), (id_list{1, 2}));
  EXPECT_EQ(reader_seen_.left, (id_list{1, 2}));
}

TEST_F(Settler, AnswersAFlushAtOnceWhenNothingWaits) {
  tell(asker_, atom::flush_v);
  EXPECT_EQ(flushed_, 1);
}

TEST_F(Settler, AnswersAFlushWhenAllBeforeItIsWritten) {
  script_.hold = true;
  settled(1);
  tell(asker_, atom::flush_v);
  settled(2);
  tell(asker_, atom::flush_v);
  EXPECT_EQ(flushed_, 0);
  tell(store_, atom::free_v);
  EXPECT_EQ(flushed_, 1);
  pass(5ms);
  tell(store_, atom::free_v);
  EXPECT_EQ(flushed_, 2);
}

// A partition that is given back under load must not wait for a lull.
TEST_F(Settler, AnswersAFlushWhileMoreKeepsComing) {
  script_.hold = true;
  settled(1);
  tell(asker_, atom::flush_v);
  for (std::int64_t id = 2; id <= 30; ++id) {
    settled(id);
    tell(store_, atom::free_v);
    if (flushed_ == 1)
      break;
  }
  EXPECT_EQ(flushed_, 1);
  EXPECT_GT(counters_->unsettled, 0u);
}

TEST_F(Settler, AnswersAFlushOnlyAfterTheStoreIsBack) {
  be_away();
  settled(1);
  tell(asker_, atom::flush_v);
  pass(10s);
  EXPECT_EQ(flushed_, 0);
  be_back();
  pass(3s);
  EXPECT_EQ(flushed_, 1);
}

TEST_F(Settler, AnswersAFlushPastAnOutcomeThatCannotBeWritten) {
  script_.meets = [](const auto&) { return hopeless(); };
  settled(1);
  settled(2);
  tell(asker_, atom::flush_v);
  pass(1s);
  EXPECT_EQ(flushed_, 1);
}

// -- succeeding another -------------------------------------------------------

// G6: an actor that fails loses no outcome.
TEST_F(Settler, WritesWhatAFailedOneHadNotWritten) {
  script_.hold = true;
  for (std::int64_t id = 1; id <= 6; ++id)
    settled(id); // four are being written, two wait
  ASSERT_EQ(script_.asked, 1);
  caf::anon_send_exit(settler_, caf::exit_reason::unhandled_exception);
  settle();
  settled(7); // nobody is there
  script_.hold = false;
  settler_ = keep(actors::spawn_settler(system, options(), store_));
  settle();
  pass(3ms);
  EXPECT_EQ(script_.written,
            (std::vector<id_list>{{1, 2, 3, 4}, {1, 2, 3, 4}, {5, 6, 7}}));
  EXPECT_EQ(reader_seen_.left, (id_list{1, 2, 3, 4, 5, 6, 7}));
  EXPECT_EQ(counters_->unsettled, 0u);
}

// What a driver settles after another has settled it is news; what that one did
// would let go of a row that is in flight again.
TEST_F(Settler, TellsTheReaderNothingOfWhatWasSettledByAFormerDriver) {
  script_.hold = true;
  for (std::int64_t id = 1; id <= 5; ++id)
    settled(id); // four are being written
  box_->begins(0);
  settled(6);
  settled(4);
  tell(store_, atom::free_v);
  pass(3ms);
  tell(store_, atom::free_v);
  EXPECT_EQ(all_written(), (id_list{1, 2, 3, 4, 5, 6, 4}));
  EXPECT_EQ(reader_seen_.left, (id_list{6, 4}));
  EXPECT_EQ(counters_->unsettled, 0u);
}

// So that a row that was read meanwhile is not taken for one that is due.
TEST_F(Settler, SaysWhatIsBeingWrittenOrWasAMomentAgo) {
  script_.hold = true;
  for (std::int64_t id = 1; id <= 5; ++id)
    settled(id);
  EXPECT_EQ(box_->recent(0).size(), 5u);
  tell(store_, atom::free_v);
  EXPECT_EQ(box_->recent(0).size(), 5u);
  pass(6s);
  tell(store_, atom::free_v);
  EXPECT_EQ(box_->recent(0).size(), 1u);
  EXPECT_TRUE(box_->recent(0).contains(5));
}

} // namespace
} // namespace postrider

TEST(TallyBoard, SkipsFencedOutcomes) {
  postrider::actors::settlement_list batch(2);
  batch[1].delivery = 7;
  postrider::actors::tally_board board;
  board.add(batch, {7});
  EXPECT_EQ(board.take().at(0)[postrider::tally::succeeded], 1);
}
