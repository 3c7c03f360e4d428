#include "tests/actors/reader/reader_fixture.hpp"

namespace postrider {
namespace {

using namespace std::chrono_literals;
using namespace testing;

class ReaderEndings : public reader_fixture {
protected:
  ReaderEndings() { own(); }

  void find(const id_list& ids) {
    for (const auto id : ids)
      health_.endings.push_back({0, id, end_reason::withdrawn});
    pass(600ms);
    health_.endings.clear();
  }
  id_list asked_to_end() const {
    id_list out;
    if (!world_.ended.empty())
      for (const auto& row : world_.ended.front().rows)
        out.push_back(row.delivery);
    return out;
  }
  void change(std::int64_t id, const std::function<void(endpoint&)>& how) {
    auto to = *world_.endpoints.at(id);
    how(to);
    to.version = ++world_.version;
    world_.changed = {world_.endpoints[id] =
                          std::make_shared<const endpoint>(to)};
  }

  driver& zero_ = drive(0);
};

TEST_F(ReaderEndings, SparesWhatADriverHas) {
  for (int i = 0; i < 6; ++i)
    world_.add();
  pass(100ms);
  ASSERT_EQ(zero_.seen.claimed, (id_list{1, 2, 3, 4}));
  find({1, 4, 5, 6});
  EXPECT_EQ(asked_to_end(), (id_list{5, 6}));
}

TEST_F(ReaderEndings, VouchesOnlyForADriverThatHasRecovered) {
  find({1});
  ASSERT_FALSE(world_.ended.empty());
  EXPECT_TRUE(world_.ended.back().screened.empty());
  flights_->note_recovered(0, zero_.actor->id());
  find({1});
  EXPECT_EQ(world_.ended.back().screened, (actors::partition_list{0}));
  drive(0);
  own();
  find({1});
  EXPECT_TRUE(world_.ended.back().screened.empty());
}

TEST_F(ReaderEndings, EndsWhatItHasPostponed) {
  change(1, [](endpoint& to) { to.commit_order = true; });
  world_.table.draw(world_.table.begin(), sample_row(0));
  const auto id = world_.add();
  pass(100ms);
  find({id});
  EXPECT_TRUE(zero_.seen.claimed.empty());
  EXPECT_EQ(asked_to_end(), (id_list{id}));
}

TEST_F(ReaderEndings, CountsAPostponementAgainstTheDeadline) {
  change(1, [](endpoint& to) { to.commit_order = true; });
  const auto earlier = world_.table.begin();
  world_.table.draw(earlier, sample_row(0));
  world_.add();
  pass(3s);
  world_.table.commit(earlier);
  pass(100ms);
  ASSERT_EQ(zero_.seen.claimed, (id_list{1, 2}));
  EXPECT_LE(zero_.seen.works[1].row.remaining,
            sample_row(0).remaining - 2900ms);
}

TEST_F(ReaderEndings, SearchesAgainForALateDeliveryOfADisabledEndpoint) {
  change(2, [](endpoint& to) { to.health.of.state = health_state::disabled; });
  world_.add(1);
  world_.add(2);
  pass(700ms);
  id_list stopped;
  for (const auto& search : health_.searches)
    stopped.insert(stopped.end(), search.stopped.begin(), search.stopped.end());
  EXPECT_EQ(stopped, (id_list{2}));
}

TEST_F(ReaderEndings, LearnsOfAChangeFromTheDeliveryThatFollowsIt) {
  finish(world_.add());
  world_.add();
  pass(100ms);
  ASSERT_EQ(zero_.seen.works.size(), 1u);
  change(1, [](endpoint& to) { to.max_in_flight = 3; });
  auto row = sample_row(0);
  row.endpoints_version = world_.version;
  const auto by = world_.table.begin();
  world_.table.draw(by, row);
  world_.table.commit(by);
  pass(100ms);
  ASSERT_EQ(zero_.seen.works.size(), 2u);
  EXPECT_EQ(zero_.seen.works[1].to->max_in_flight, 3);
}

} // namespace
} // namespace postrider
