#include "core/notifications/wording.hpp"

#include "core/text/text_decoder.hpp"

#include <gtest/gtest.h>

#include <random>

namespace postrider::mail {
namespace {

constexpr condition_time day_of_1970(int day) {
  return condition_time{std::chrono::days{day - 1}};
}

notice draw_notice(std::mt19937& random) {
  const auto maybe_day = [&](int day) {
    return random() % 2 == 0 ? std::optional{day_of_1970(day)} : std::nullopt;
  };
  notice out;
  out.kind = static_cast<notice_kind>(random() % notice_kind_names.size());
  out.endpoint = "ep_1";
  out.origin = "https://a.example";
  out.waiting = random() % 2 == 0 ? 0 : 17;
  out.retry_until = maybe_day(11);
  out.disables_at = maybe_day(12);
  out.missed = {static_cast<std::int64_t>(random() % 3), random() % 4 == 0,
                maybe_day(13), maybe_day(14)};
  return out;
}

TEST(MailWording, PromisesOnlyWhatTheFactsSay) {
  std::mt19937 random{1};
  for (int round = 0; round < 2'000; ++round) {
    const auto one = draw_notice(random);
    const auto text = word_notice(one);
    const auto all = fold_case(text.headline + '\n' + text.happened + '\n'
                               + text.kept + '\n' + text.advice);
    SCOPED_TRACE(all);
    const bool has_losses = one.missed.count > 0 && one.missed.since;
    const bool retries = one.waiting > 0
                         && (one.kind == notice_kind::failing
                             || one.kind == notice_kind::disabling);
    ASSERT_EQ(all.contains("we keep 17 events and retry"), retries);
    ASSERT_EQ(all.contains("retry until 1970-01-11"),
              retries && one.retry_until);
    ASSERT_EQ(all.contains("the endpoint has missed"), has_losses);
    ASSERT_EQ(all.contains("until 1970-01-14"),
              has_losses && one.missed.kept_until);
    for (const auto* word : {"circuit", "probe", "held", "dead", "fifo",
                             "recover", "replay", "  ", " 1 events"})
      ASSERT_FALSE(all.contains(word)) << word;
  }
}

TEST(MailWording, ALossWithoutAFailedRequestBlamesNobody) {
  notice one;
  one.kind = notice_kind::missed;
  one.missed = {23, true, day_of_1970(1), day_of_1970(31)};
  for (const auto* failure : {"", "proxy failure", "internal error"}) {
    one.last_failure = failure;
    const auto text = word_notice(one);
    EXPECT_TRUE(text.headline.ends_with("missed at least 23 events"));
    EXPECT_FALSE(text.happened.contains("Your")) << text.happened;
    EXPECT_EQ(text.advice,
              R"(Choose "Send missed events" on the endpoint's page.)");
  }
  one.last_failure = "HTTP 413";
  EXPECT_TRUE(word_notice(one).advice.contains("size of request bodies"));
}

} // namespace
} // namespace postrider::mail
