#include "core/condition/diagnosis.hpp"

#include "core/condition/failure_kind.hpp"

#include <gtest/gtest.h>

#include <random>

namespace postrider::diagnosis {
namespace {

using namespace std::chrono_literals;

constexpr time diagnosis_now{1'000'000s};

struct drawn_endpoint {
  endpoint_facts facts;
  losses lost;
};

drawn_endpoint draw_endpoint(std::mt19937& random) {
  const auto one_in = [&](unsigned n) { return random() % n == 0; };
  const auto age = [&] { return std::chrono::milliseconds{random() % 40'000}; };
  const auto maybe_time = [&](unsigned n) {
    return one_in(n) ? std::optional{diagnosis_now - age()} : std::nullopt;
  };
  drawn_endpoint out;
  auto& of = out.facts;
  of.now = diagnosis_now;
  of.health = one_in(4) ? static_cast<health_state>(random() % 4)
                        : health_state::healthy;
  of.health_since = diagnosis_now - age();
  of.by_operator = one_in(4);
  of.paused_at = maybe_time(8);
  of.not_before = maybe_time(8);
  of.failing_since = maybe_time(3);
  of.releasing = one_in(5);
  of.commit_order = one_in(5);
  of.backlog.has_owner = !one_in(8);
  if (one_in(2)) {
    of.backlog.open = one_in(5) ? condition::most_counted + 1 : 7;
    of.backlog.lag = age();
    of.backlog.sampled = static_cast<bottleneck>(random() % 8);
    if (one_in(4))
      of.backlog.stream_wait = of.backlog.lag;
    if (of.backlog.stream_wait && one_in(2))
      of.backlog.blocked_by = "dlv_1";
    if (one_in(4))
      of.backlog.backoff_age = age();
  }
  out.lost.failed_at = maybe_time(3);
  out.lost.count = out.lost.failed_at ? 3 : 0;
  out.lost.expired_unsent = out.lost.failed_at && one_in(3);
  return out;
}

template <class Check>
void for_drawn_endpoints(Check check) {
  std::seed_seq seed{44};
  std::mt19937 random{seed};
  for (int i = 0; i < 20'000 && !::testing::Test::HasFailure(); ++i) {
    SCOPED_TRACE(i);
    const auto [facts, lost] = draw_endpoint(random);
    check(facts, lost, diagnose(facts, lost, {}));
  }
}

TEST(Diagnosis, NothingStuckOrLostIsOk) {
  for_drawn_endpoints([](const auto& of, const auto& lost, const auto& found) {
    const bool stuck =
        of.backlog.lag >= late_after || of.backlog.backoff_age >= backoff_after;
    const bool losing =
        lost.failed_at > of.now - loss_shown_for
        && !(of.by_operator && lost.failed_at < of.health_since);
    const bool stopped = of.health != health_state::healthy || of.paused_at;
    if (stuck || losing || stopped) {
      EXPECT_NE(found.state(), condition_state::ok);
    } else if (of.backlog.open == 0 && lost.count == 0) {
      EXPECT_EQ(found, condition{});
    }
  });
}

TEST(Diagnosis, IsConsistentAndStable) {
  for_drawn_endpoints([](const auto& of, const auto& lost, const auto& found) {
    EXPECT_LE(found.since, of.now);
    EXPECT_FALSE(is_of_source(found.cause));
    EXPECT_EQ(found.blocked_by.empty(),
              found.cause != condition_cause::failed_delivery);
    EXPECT_EQ(found.more, of.backlog.open > condition::most_counted
                              && found.state() != condition_state::ok);
    EXPECT_EQ(diagnose(of, lost, found), found);
  });
}

TEST(Diagnosis, AStateKeepsItsStartWhileItsCauseChanges) {
  endpoint_facts of;
  of.now = diagnosis_now;
  of.backlog.open = 1;
  of.failing_since = of.now - 11s;
  const auto first = diagnose(of, {}, {});
  ASSERT_EQ(first.cause, condition_cause::errors);
  of.now += 1h;
  of.failing_since.reset();
  of.health = health_state::degraded;
  of.health_since = of.now;
  const auto later = diagnose(of, {}, first);
  EXPECT_EQ(later.cause, condition_cause::circuit_open);
  EXPECT_EQ(later.since, first.since);
}

TEST(Diagnosis, AFaultOfThePlatformBlamesNoReceiver) {
  for_drawn_endpoints([](auto of, const auto& lost, const auto& before) {
    if (of.backlog.open == 0 || of.not_before || of.paused_at
        || of.health == health_state::disabled
        || before.state() == condition_state::ok)
      return;
    of.backlog.sampled = bottleneck::platform_proxy;
    of.backlog.fault = "node a: refused";
    of.last_failure = "HTTP 500";
    const auto found = diagnose(of, lost, before);
    EXPECT_EQ(found.cause, condition_cause::platform_proxy);
    EXPECT_EQ(found.detail, of.backlog.fault);
    of.now += 1h;
    of.backlog.lag += 1h;
    EXPECT_EQ(diagnose(of, lost, found).since, found.since);
  });
}

TEST(Diagnosis, AReceiversFailureDoesNotInheritTheStartOfOurs) {
  endpoint_facts of;
  of.now = diagnosis_now;
  of.backlog.open = 1;
  of.failing_since = of.now - 11s;
  const condition ours{condition_cause::platform_resolver, of.now - 5h};
  EXPECT_EQ(diagnose(of, {}, ours).since, of.failing_since);
}

TEST(Diagnosis, AnInternalErrorIsOursAndASettingIsNotTheReceivers) {
  endpoint_facts of;
  of.now = diagnosis_now;
  const losses lost{1, of.now};
  of.last_failure = failure_text({0, "internal", ""});
  EXPECT_EQ(diagnose(of, lost, {}).cause, condition_cause::platform_node);
  for (const auto* error :
       {"address_blocked", "template_failure", "unusable"}) {
    of.last_failure = failure_text({0, error, ""});
    auto found = diagnose(of, lost, {});
    EXPECT_EQ(found.cause, condition_cause::dead_letters);
    found.cause = condition_cause::errors;
    EXPECT_FALSE(remedy_of(found, audience::operators).contains("receiver"));
  }
}

TEST(Diagnosis, RetryAfterHasADetailOnlyIfNothingIsAccepted) {
  endpoint_facts of;
  of.now = diagnosis_now;
  of.backlog.open = 1;
  of.not_before = of.now + 24h;
  of.failing_since = of.now - 5min;
  of.last_failure = "HTTP 429";
  const auto first = diagnose(of, {}, {});
  EXPECT_EQ(first.detail, "HTTP 429");
  of.backlog.lag = 1min;
  EXPECT_EQ(diagnose(of, {}, {}), first);
  of.failing_since = of.now - 1min; // after a success
  EXPECT_EQ(diagnose(of, {}, first).detail, "");
  of.now += refusing_after;
  EXPECT_EQ(diagnose(of, {}, first).detail, "HTTP 429");
}

TEST(Diagnosis, FailuresAreNamedFromAClosedList) {
  for (std::size_t i = 0; i < failure_texts.size(); ++i)
    EXPECT_EQ(failure_kind_of(failure_texts.at(i)),
              static_cast<failure_kind>(i));
  EXPECT_EQ(failure_status_of(failure_text({503, "", "body"})), 503);
  for (const auto& [explanation, text] : {
           std::pair{"certificate is not yet valid",
                     "certificate not yet valid"},
           {"certificate has expired", "certificate expired"},
           {"hostname mismatch", "certificate for another host name"},
           {"self-signed certificate", "self-signed certificate"},
           {"self-signed certificate in certificate chain",
            "untrusted certificate or incomplete chain"},
       })
    EXPECT_EQ(failure_text({0, "tls_certificate", explanation}), text);
  EXPECT_EQ(failure_text({0, "tls_certificate", "<b>certificate has expired"}),
            "invalid certificate");
  EXPECT_EQ(failure_text({0, "connection_reset", "certificate has expired"}),
            "connection reset");
}

TEST(Diagnosis, AnUnacknowledgedLossOutranksARunningSource) {
  outbox_facts of;
  of.now = diagnosis_now;
  EXPECT_EQ(diagnose(of, {}), condition{});
  of.lag = 1min;
  EXPECT_EQ(diagnose(of, {}).state(), condition_state::behind);
  of.lag = 0s;
  of.state = source_state::throttled;
  of.parked = {7, 1, 9s, ""};
  EXPECT_EQ(diagnose(of, {}), condition{});
  of.parked.age = 10s;
  EXPECT_EQ(diagnose(of, {}).cause, condition_cause::throttled);
  EXPECT_EQ(diagnose(of, {}).waiting, 7);
  of.failed_rows = 1;
  of.parked.percent = 100;
  EXPECT_EQ(diagnose(of, {}).cause, condition_cause::parking_full);
  of.position_lost_at = of.now - 1h;
  EXPECT_EQ(diagnose(of, {}).cause, condition_cause::position_lost);
}

TEST(Diagnosis, StoredCausesAreReadBack) {
  for (std::size_t i = 0; i < condition_cause_count; ++i) {
    const auto& info = info_of(static_cast<condition_cause>(i));
    EXPECT_EQ(parse_condition_cause(to_string(info.state), info.name),
              info.cause);
    EXPECT_EQ(
        info_of(parse_condition_cause(to_string(info.state), "new")).state,
        info.state);
  }
}

} // namespace
} // namespace postrider::diagnosis
