#include "tests/actors/partition/partition_fixture.hpp"

#include <deque>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

using payload_reply = std::function<caf::expected<actors::encoded_event>(
    const actors::encode_query&)>;
using fake_payload_actor =
    actors::payload_store_actor::extend<caf::reacts_to<atom::free>>;

struct fake_payload_state {
  std::deque<std::pair<caf::typed_response_promise<actors::encoded_event>,
                       actors::encode_query>>
      open;
};

/// Holds each query until `free`.
fake_payload_actor::behavior_type
fake_payloads(fake_payload_actor::stateful_pointer<fake_payload_state> self,
              const payload_reply* reply) {
  return {
      [=](atom::content, const actors::encode_query& query)
          -> caf::result<actors::encoded_event> {
        auto promise = self->make_response_promise<actors::encoded_event>();
        self->state.open.emplace_back(promise, query);
        return promise;
      },
      [=](atom::free) {
        ASSERT_FALSE(self->state.open.empty());
        auto [promise, query] = std::move(self->state.open.front());
        self->state.open.pop_front();
        if (auto result = (*reply)(query))
          promise.deliver(std::move(*result));
        else
          promise.deliver(result.error());
      },
  };
}

class PartitionLarge : public partition_fixture {
protected:
  PartitionLarge() { restart(); }

  void restart() {
    caf::anon_send_exit(partition_, caf::exit_reason::unhandled_exception);
    settle();
    auto with = options();
    with.payloads = payloads_;
    with.log = [log = log_](actors::level, std::string_view,
                            const std::string& text) { *log += text; };
    partition_ = keep(actors::spawn_partition(
        system, with, {worker_, reader_, supervisor_, health_, leases_}));
    renew(1h);
  }

  actors::work large(const delivery& row) {
    auto out = work_of(row);
    auto event = *out.event;
    event.payload.reset();
    out.event = std::make_shared<const event_content>(event);
    return out;
  }
  void admit(const actors::work_list& rows) {
    tell(partition_, atom::claimed_v, rows);
  }
  void update(const std::function<void(endpoint&)>& how) {
    auto fresh = std::make_shared<endpoint>(*endpoint_);
    ++fresh->version;
    how(*fresh);
    endpoint_ = fresh;
    tell(partition_, atom::endpoints_v, actors::endpoint_list{endpoint_});
  }

  void reply_with(payload_reply how) {
    reply_ = std::move(how);
    tell(payloads_, atom::free_v);
    pass(2ms);
  }
  void finish_read() {
    reply_with([](const actors::encode_query& query) {
      auto event = *query.event;
      event.payload = std::make_shared<const std::string>("\"large\"");
      return actors::encoded_event{query.encode(event)};
    });
  }
  void expect_unsent(end_reason why) {
    EXPECT_TRUE(jobs_.empty());
    ASSERT_EQ(settled(), (id_list{1}));
    EXPECT_EQ(record_.settled[0].reason, why);
  }

  std::shared_ptr<std::string> log_ = std::make_shared<std::string>();
  payload_reply reply_;
  fake_payload_actor payloads_ = keep(system.spawn(fake_payloads, &reply_));
};

TEST_F(PartitionLarge, HoldsUpOnlyItsOwnStream) {
  admit({large(sample_row(1)), work_of(sample_row(2)),
         work_of(sample_row(3, 1, 9))});
  EXPECT_EQ(sent(), (id_list{3}));
  finish_read();
  ASSERT_EQ(sent(), (id_list{3, 1}));
  EXPECT_EQ(*jobs_[1].request.body, "\"large\"");
  answer(1, answered(200));
  EXPECT_EQ(sent(), (id_list{3, 1, 2}));
}

TEST_F(PartitionLarge, IsABatchOfOneInItsTurn) {
  update([](endpoint& to) { to.batch = batch_limits{.max_events = 2}; });
  admit({work_of(sample_row(1)), large(sample_row(2)), work_of(sample_row(3)),
         work_of(sample_row(4))});
  answer(0, answered(200));
  finish_read();
  answer(1, answered(200));
  ASSERT_EQ(sent(), (id_list{1, 2, 3}));
  EXPECT_EQ(jobs_[1].request.headers.find("X-Postrider-Batch-Size"), "1");
  EXPECT_EQ(settled(), (id_list{1, 2}));
}

TEST_F(PartitionLarge, AFailedReadUsesNoAttemptAndKeepsItsGroupWaiting) {
  update([](endpoint& to) {
    to.group = 5;
    to.partition = 7;
  });
  auto other = work_of(sample_row(2, 2));
  auto member = *endpoint_;
  member.id = 2;
  other.to = std::make_shared<const endpoint>(member);
  admit({large(sample_row(1)), other});
  reply_with([](const auto&) { return away(); });
  pass(2s);
  EXPECT_TRUE(jobs_.empty());
  EXPECT_TRUE(settled().empty());
  finish_read();
  answer(0, answered(200));
  EXPECT_EQ(sent(), (id_list{1, 2}));
}

TEST_F(PartitionLarge, AStalledReadUsesNoAttempt) {
  admit({large(sample_row(1))});
  for (int second = 0; second < 40; ++second)
    pass(1s);
  EXPECT_NE(log_->find("large payload timed out"), std::string::npos);
  finish_read(); // too late
  EXPECT_TRUE(jobs_.empty());
  finish_read();
  for (int second = 0; second < 20; ++second)
    pass(1s);
  EXPECT_EQ(sent(), (id_list{1}));
  EXPECT_TRUE(settled().empty());
}

TEST_F(PartitionLarge, FollowsAChangeOfItsEndpointDuringTheRead) {
  admit({large(sample_row(1))});
  update([](endpoint& to) {
    to.target = std::get<url>(parse_url("http://elsewhere.test/"));
  });
  finish_read();
  finish_read();
  ASSERT_EQ(sent(), (id_list{1}));
  EXPECT_EQ(jobs_[0].request.to->target->host, "elsewhere.test");
}

TEST_F(PartitionLarge, IsNotSentIfCancelledDuringTheRead) {
  admit({large(sample_row(1))});
  update([](endpoint& to) { to.withdrawn = {1}; });
  finish_read();
  expect_unsent(end_reason::withdrawn);
}

TEST_F(PartitionLarge, IsNotSentIfItExpiresDuringTheRead) {
  auto row = sample_row(1);
  row.remaining = 1s;
  admit({large(row)});
  pass(2s);
  finish_read();
  expect_unsent(end_reason::expired);
}

TEST_F(PartitionLarge, IsCancelledIfTheReadFindsItErased) {
  admit({large(sample_row(1))});
  reply_with([](const actors::encode_query& query) {
    auto event = *query.event;
    event.erased = true;
    return actors::encoded_event{std::make_shared<const event_content>(event)};
  });
  expect_unsent(end_reason::payload_erased);
}

TEST_F(PartitionLarge, FailsIfItsEventIsGone) {
  admit({large(sample_row(1))});
  reply_with([](const auto&) { return actors::encoded_event{event_ptr{}}; });
  expect_unsent(end_reason::unusable);
}

TEST_F(PartitionLarge, ASuccessorSendsItOnce) {
  admit({large(sample_row(1))});
  restart();
  pass(2s);
  finish_read(); // for the actor that ended
  finish_read();
  EXPECT_EQ(sent(), (id_list{1}));
  EXPECT_TRUE(settled().empty());
}

} // namespace
} // namespace postrider
