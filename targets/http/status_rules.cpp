#include "targets/http/status_rules.hpp"

namespace postrider {

namespace {

using enum classification::action;

classification classify_status(int status) {
  if (status < 100 || status > 599) // no HTTP; as if nothing had come
    return {retry, end_reason::none, health_effect::transient};
  if (status < 200) // an upgrade that nobody asked for
    return {fail, end_reason::rejected, health_effect::transient};
  if (status < 300)
    return {succeed, end_reason::none, health_effect::clears};
  if (status < 400)
    return {fail, end_reason::redirected, health_effect::transient};
  if (status >= 500)
    return {retry, end_reason::none, health_effect::transient};
  switch (status) {
  case 404:
  case 408:
  case 425:
    return {retry, end_reason::none, health_effect::transient};
  case 429:
    return {retry, end_reason::none, health_effect::rate_limited};
  case 401:
  case 403:
    return {fail, end_reason::rejected, health_effect::auth};
  case 410:
    return {fail, end_reason::gone, health_effect::gone};
  default:
    return {fail, end_reason::rejected, health_effect::none};
  }
}

// The expression decides what becomes of the delivery. A retried status counts
// against the endpoint's health; 404, 408 and 425 do not if they are left out.
classification by_expression(int status, const status_set& retryable) {
  auto verdict = classify_status(status);
  if (retryable.has(status))
    return {retry, end_reason::none,
            status == 429 ? health_effect::rate_limited
                          : health_effect::transient};
  if (verdict.what == fail)
    return verdict;
  bool temporary = verdict.health == health_effect::transient && status < 500;
  return {fail, end_reason::rejected,
          temporary ? health_effect::none : verdict.health};
}

} // namespace

classification classify(const attempt_result& result,
                        const status_set* retryable,
                        const status_set* accepted) {
  if (!result.status)
    return classify_fault(result.error);
  const int status =
      accepted && accepted->has(*result.status) ? 200 : *result.status;
  auto verdict = retryable && status >= 300 && status <= 599
                     ? by_expression(status, *retryable)
                     : classify_status(status);
  const auto order = find_header(result.headers, "webhook-delivery");
  if (!order)
    return verdict;
  if (same_header_name(*order, "disable")) {
    verdict.health = health_effect::gone;
    verdict.asked = true;
    if (verdict.what != succeed) {
      verdict.what = fail;
      verdict.reason = end_reason::gone;
    }
  } else if (verdict.what != succeed
             && same_header_name(*order, "abort-message")) {
    return {fail, end_reason::aborted, health_effect::none};
  }
  return verdict;
}

classification classify_at(const attempt_result& result,
                           std::chrono::sys_seconds now,
                           const status_set* retryable,
                           const status_set* accepted) {
  auto verdict = classify(result, retryable, accepted);
  if (result.status != 429 && result.status != 503)
    return verdict;
  if (const auto value = find_header(result.headers, "retry-after"))
    if (const auto pause = parse_retry_after(*value, now))
      verdict.retry_after = *pause;
  return verdict;
}

} // namespace postrider
