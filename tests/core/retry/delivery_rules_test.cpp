#include "core/retry/delivery_rules.hpp"

#include "core/health/circuit.hpp"

#include <gtest/gtest.h>

#include <functional>

namespace postrider {
namespace {

using namespace std::chrono_literals;

/// A first attempt of three, which nothing forbids.
struct delivery_case {
  delivery_case() { to.retry = {{10s}, 3}; }

  endpoint to;
  delivery row{.id = 7, .event = {}};
  event_content event;
  bool has_endpoint = true;
  bool has_event = true;
  bool usable = true;
  std::chrono::milliseconds left = 1h;
  classification verdict;
  health_policy health;
};

struct delivery_example {
  const char* name;
  std::function<void(delivery_case&)> change;
  delivery_state state;
  end_reason reason = end_reason::none;
};

void check_examples(
    const std::vector<delivery_example>& examples,
    const std::function<settlement_plan(const delivery_case&)>& rule) {
  for (const auto& example : examples) {
    delivery_case one;
    one.health.adaptive = false;
    example.change(one);
    const auto plan = rule(one);
    EXPECT_EQ(plan.state, example.state) << example.name;
    EXPECT_EQ(plan.reason, example.reason) << example.name;
  }
}

TEST(DeliveryRules, RefusesWhatMayNotBeSent) {
  using enum delivery_state;
  check_examples(
      {{"sendable", [](auto&) {}, queued},
       {"no endpoint", [](auto& c) { c.has_endpoint = false; }, cancelled,
        end_reason::endpoint_deleted},
       {"deleted", [](auto& c) { c.to.deleted = true; }, cancelled,
        end_reason::endpoint_deleted},
       {"another withdrawn", [](auto& c) { c.to.withdrawn = {8}; }, queued},
       {"withdrawn and expired",
        [](auto& c) {
          c.to.withdrawn = {7};
          c.left = 0s;
        },
        cancelled, end_reason::withdrawn},
       {"erasure notice", [](auto& c) { c.to.withdrawn = {-7}; }, cancelled,
        end_reason::payload_erased},
       {"erased event", [](auto& c) { c.event.erased = true; }, cancelled,
        end_reason::payload_erased},
       {"no event", [](auto& c) { c.has_event = false; }, failed,
        end_reason::unusable},
       {"unusable", [](auto& c) { c.usable = false; }, failed,
        end_reason::unusable},
       {"last attempt", [](auto& c) { c.row.attempts = 2; }, queued},
       {"exhausted", [](auto& c) { c.row.attempts = 3; }, failed,
        end_reason::exhausted},
       {"own limit", [](auto& c) { c.row.max_attempts = ++c.row.attempts; },
        failed, end_reason::exhausted},
       {"reset", [](auto& c) { c.row.max_attempts = -(c.row.attempts = 3); },
        queued},
       {"just in time", [](auto& c) { c.left = 1ms; }, queued},
       {"expired", [](auto& c) { c.left = 0s; }, failed, end_reason::expired}},
      [](const delivery_case& c) {
        return refusal_of(c.has_endpoint ? &c.to : nullptr, c.row,
                          c.has_event ? &c.event : nullptr, c.usable, c.left)
            .value_or(settlement_plan{});
      });
}

settlement_plan plan_of_case(const delivery_case& c) {
  return plan_attempt(c.to, c.row, c.verdict, c.left, 0.5, {c.health, 1h});
}

TEST(DeliveryRules, PlansWhatFollowsAnAttempt) {
  using enum delivery_state;
  const auto reject = [](delivery_case& c, bool adaptive) {
    c.verdict = {.what = classification::action::fail,
                 .reason = end_reason::rejected,
                 .recoverable = true};
    c.health.adaptive = adaptive;
  };
  check_examples({{"retry", [](auto&) {}, retrying},
                  {"last", [](auto& c) { c.row.attempts = 2; }, failed,
                   end_reason::exhausted},
                  {"own limit", [](auto& c) { c.row.max_attempts = 1; }, failed,
                   end_reason::exhausted},
                  {"past the deadline", [](auto& c) { c.left = 9s; }, failed,
                   end_reason::expired},
                  {"rejected", [&](auto& c) { reject(c, false); }, failed,
                   end_reason::rejected},
                  {"adaptive", [&](auto& c) { reject(c, true); }, retrying},
                  {"adaptive, too late",
                   [&](auto& c) {
                     reject(c, true);
                     c.left = 9s;
                   },
                   failed, end_reason::rejected}},
                 plan_of_case);
}

TEST(DeliveryRules, HoldsOrCancelsOnlyARetry) {
  using enum delivery_state;
  check_examples(
      {{"fixed", [](auto&) {}, held},
       {"adaptive", [](auto& c) { c.health.adaptive = true; }, retrying},
       {"withdrawn", [](auto& c) { c.to.withdrawn = {7}; }, cancelled,
        end_reason::withdrawn},
       {"erased", [](auto& c) { c.to.withdrawn = {-7}; }, cancelled,
        end_reason::payload_erased},
       {"withdrawn, but delivered",
        [](auto& c) {
          c.to.withdrawn = {7};
          c.verdict.what = classification::action::succeed;
        },
        succeeded}},
      [](const delivery_case& c) {
        auto plan = plan_of_case(c);
        hold_retry(plan, c.to, c.health);
        cancel_withdrawn_retry(plan, c.to, c.row);
        return plan;
      });
}

TEST(DeliveryRules, UnlimitedAttemptsKeepProbingThroughALongOutage) {
  endpoint to;
  to.retry = parse_retry_policy("1s 5s attempts=unlimited").value();
  to.health_policy = "shop";
  const auto policy = health_policy_for(to, {});
  EXPECT_TRUE(policy.adaptive);
  EXPECT_FALSE(policy.shed);
  health state;
  circuit breaker{state, policy};
  health::time_point now{1h};
  for (int failure = 0; failure < 400; ++failure) {
    now += failure < 20 ? 1s : 24h;
    const health_sign sign{.effect = health_effect::transient,
                           .trial = holds(state.state),
                           .probe = breaker.is_open(),
                           .started = now};
    state =
        after_time(breaker.record(state, policy, sign, now, 0), policy, now);
    ASSERT_LE(breaker.retry_probe_at(), now + 5s) << failure;
  }
  EXPECT_EQ(state.state, health_state::suspended);
}

} // namespace
} // namespace postrider
