#include "store/catalog/catalog.hpp"
#include "store/catalog/kept_answer.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <thread>

using namespace postrider;
using postrider::testing::backlog;
using store::call_key;
using store::kept_answer;
using enum store::call_state::verdict;

namespace {

class KeptAnswers : public ::testing::Test,
                    protected postrider::testing::backlog {
protected:
  KeptAnswers() { calm.use_secret_key(std::string(32, 'k')); }

  void age(const std::string& by) {
    db("update postrider.kept_answer set began_at = began_at - interval '" + by
       + "'");
  }

  const call_key call{"t", "key", std::string(32, 'a')};
  const kept_answer answer{201,
                           {{"ETag", "\"7\""}, {"Location", "/x"}},
                           "{\"secret\":\n\"whsec_\"}"};
  store::catalog calm{url};
};

} // namespace

TEST_F(KeptAnswers, AreGivenAgainAsTheyWere) {
  EXPECT_EQ(store::begin_call(calm, call).what, begun);
  EXPECT_EQ(store::begin_call(calm, call).what, running);
  store::keep_answer(calm, call, answer);
  const auto again = store::begin_call(calm, call);
  ASSERT_EQ(again.what, answered);
  EXPECT_EQ(again.answer.status, 201);
  EXPECT_EQ(again.answer.headers, answer.headers);
  EXPECT_EQ(again.answer.body, answer.body);
  // The first stands.
  store::keep_answer(calm, call, {500, {}, ""});
  EXPECT_EQ(store::begin_call(calm, call).answer.status, 201);
}

TEST_F(KeptAnswers, BelongToOneCallerAndOneCall) {
  store::begin_call(calm, call);
  store::keep_answer(calm, call, answer);
  EXPECT_EQ(store::begin_call(calm, {"t", "key", std::string(32, 'b')}).what,
            other);
  EXPECT_EQ(store::begin_call(calm, {"u", "key", call.fingerprint}).what,
            begun);
  EXPECT_EQ(store::begin_call(calm, {"", "key", call.fingerprint}).what, begun);
}

TEST_F(KeptAnswers, LeaveNothingOfACallThatCameToNothing) {
  store::begin_call(calm, call);
  store::forget_call(calm, call);
  EXPECT_EQ(store::begin_call(calm, call).what, begun);
  store::keep_answer(calm, call, answer);
  store::forget_call(calm, call); // late: it has an answer
  EXPECT_EQ(store::begin_call(calm, call).what, answered);
}

TEST_F(KeptAnswers, EndAfterADay) {
  store::begin_call(calm, call);
  store::keep_answer(calm, call, answer);
  age("23 h 59 min");
  EXPECT_EQ(store::begin_call(calm, call).what, answered);
  age("2 min");
  EXPECT_EQ(store::begin_call(calm, {"t", "key", std::string(32, 'b')}).what,
            begun);
}

TEST_F(KeptAnswers, DoNotWaitForANodeThatIsGone) {
  store::begin_call(calm, call);
  age("4 min");
  EXPECT_EQ(store::begin_call(calm, call).what, running);
  age("2 min");
  EXPECT_EQ(store::begin_call(calm, call).what, begun);
  EXPECT_EQ(store::begin_call(calm, call).what, running);
}

TEST_F(KeptAnswers, LetOneOfManyMakeTheCall) {
  std::atomic<int> made = 0;
  std::vector<std::thread> callers;
  for (int i = 0; i < 8; ++i)
    callers.emplace_back([&] {
      store::catalog own{url};
      own.use_secret_key(std::string(32, 'k'));
      made += store::begin_call(own, call).what == begun ? 1 : 0;
    });
  for (auto& one : callers)
    one.join();
  EXPECT_EQ(made, 1);
}

// They may show a secret.
TEST_F(KeptAnswers, AreSealed) {
  store::begin_call(calm, call);
  store::keep_answer(calm, call, answer);
  EXPECT_EQ(db.one("select position('whsec_'::bytea in answer) "
                   "from postrider.kept_answer"),
            "0");
  store::catalog stranger{url};
  stranger.use_secret_key(std::string(32, 'x'));
  EXPECT_EQ(store::begin_call(stranger, call).what, lost);
}

TEST_F(KeptAnswers, OfOneTenantDoNotEvictThoseOfOthers) {
  store::begin_call(calm, {"quiet", "oldest", call.fingerprint});
  for (int i = 0; i < 15; ++i)
    store::begin_call(calm, {"noisy", std::to_string(i), call.fingerprint});
  for (int round = 0; round < 2; ++round) {
    store::trim_answers(calm, 12, 5, "noisy");
    EXPECT_EQ(db.one("select count(*) || min(key) filter (where caller = "
                     "'quiet') from postrider.kept_answer"),
              "11oldest");
  }
}

TEST_F(KeptAnswers, AreNoMoreThanMayBe) {
  for (int i = 0; i < 20; ++i)
    store::begin_call(calm, {"t", std::to_string(i), call.fingerprint});
  store::trim_answers(calm, 12, 5);
  EXPECT_EQ(db.one("select string_agg(key, ' ' order by key::int) "
                   "from postrider.kept_answer where key::int < 8"),
            "5 6 7");
  store::trim_answers(calm, 12, 5);
  EXPECT_EQ(db.one("select count(*) from postrider.kept_answer"), "12");
}
