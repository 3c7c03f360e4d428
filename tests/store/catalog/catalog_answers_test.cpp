#include "store/catalog/catalog.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

#include <thread>

using namespace postrider;
using postrider::testing::backlog;
using store::call_key;
using store::kept_answer;
using enum store::call_state::verdict;

namespace {

class KeptAnswers : public ::testing::Test, protected backlog {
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
  EXPECT_EQ(calm.begin_call(call).what, begun);
  EXPECT_EQ(calm.begin_call(call).what, running);
  calm.keep_answer(call, answer);
  const auto again = calm.begin_call(call);
  ASSERT_EQ(again.what, answered);
  EXPECT_EQ(again.answer.status, 201);
  EXPECT_EQ(again.answer.headers, answer.headers);
  EXPECT_EQ(again.answer.body, answer.body);
  // The first stands.
  calm.keep_answer(call, {500, {}, ""});
  EXPECT_EQ(calm.begin_call(call).answer.status, 201);
}

TEST_F(KeptAnswers, BelongToOneCallerAndOneCall) {
  calm.begin_call(call);
  calm.keep_answer(call, answer);
  EXPECT_EQ(calm.begin_call({"t", "key", std::string(32, 'b')}).what, other);
  EXPECT_EQ(calm.begin_call({"u", "key", call.fingerprint}).what, begun);
  EXPECT_EQ(calm.begin_call({"", "key", call.fingerprint}).what, begun);
}

TEST_F(KeptAnswers, LeaveNothingOfACallThatCameToNothing) {
  calm.begin_call(call);
  calm.forget_call(call);
  EXPECT_EQ(calm.begin_call(call).what, begun);
  calm.keep_answer(call, answer);
  calm.forget_call(call); // late: it has an answer
  EXPECT_EQ(calm.begin_call(call).what, answered);
}

TEST_F(KeptAnswers, EndAfterADay) {
  calm.begin_call(call);
  calm.keep_answer(call, answer);
  age("23 h 59 min");
  EXPECT_EQ(calm.begin_call(call).what, answered);
  age("2 min");
  EXPECT_EQ(calm.begin_call({"t", "key", std::string(32, 'b')}).what, begun);
}

TEST_F(KeptAnswers, DoNotWaitForANodeThatIsGone) {
  calm.begin_call(call);
  age("4 min");
  EXPECT_EQ(calm.begin_call(call).what, running);
  age("2 min");
  EXPECT_EQ(calm.begin_call(call).what, begun);
  EXPECT_EQ(calm.begin_call(call).what, running);
}

TEST_F(KeptAnswers, LetOneOfManyMakeTheCall) {
  std::atomic<int> made = 0;
  std::vector<std::thread> callers;
  for (int i = 0; i < 8; ++i)
    callers.emplace_back([&] {
      store::catalog own{url};
      own.use_secret_key(std::string(32, 'k'));
      made += own.begin_call(call).what == begun ? 1 : 0;
    });
  for (auto& one : callers)
    one.join();
  EXPECT_EQ(made, 1);
}

// They may show a secret.
TEST_F(KeptAnswers, AreSealed) {
  calm.begin_call(call);
  calm.keep_answer(call, answer);
  EXPECT_EQ(db.one("select position('whsec_'::bytea in answer) "
                   "from postrider.kept_answer"),
            "0");
  store::catalog stranger{url};
  stranger.use_secret_key(std::string(32, 'x'));
  EXPECT_EQ(stranger.begin_call(call).what, lost);
}

TEST_F(KeptAnswers, AreNoMoreThanMayBe) {
  for (int i = 0; i < 20; ++i)
    calm.begin_call({"t", std::to_string(i), call.fingerprint});
  calm.trim_answers(12, 5);
  EXPECT_EQ(db.one("select string_agg(key, ' ' order by key::int) "
                   "from postrider.kept_answer where key::int < 8"),
            "5 6 7");
  calm.trim_answers(12, 5);
  EXPECT_EQ(db.one("select count(*) from postrider.kept_answer"), "12");
}
