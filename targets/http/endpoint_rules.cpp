#include "targets/http/endpoint_rules.hpp"

#include "core/profile.hpp"
#include "targets/http/status_rules.hpp"

#include <algorithm>

namespace postrider::targets {

namespace {

bool is_profile(const retry_policy& policy) {
  const auto names = retry_policy_names();
  return std::any_of(names.begin(), names.end(), [&](std::string_view name) {
    return name != "default" && *find_retry_policy(name) == policy;
  });
}

/// Whether an adaptive health policy retries a status that would otherwise
/// dead-letter the delivery:
///
/// - a probe that gets 401, 403 or 3xx, since the endpoint is known to fail;
/// - a delivery's first 401 or 403, unless the endpoint has `retry_statuses` or
///   one of the retry policies that reproduce another system.
///
/// A legacy profile dead-letters even a probe. So that wrong credentials cost
/// it only one delivery per round, the round's other probes are retried.
bool retries_rejection(int status, const attempt_context& attempt) {
  const auto& to = attempt.to;
  const bool auth = status == 401 || status == 403;
  if (is_legacy_profile(to.profile))
    return auth && attempt.probe && attempt.in_round;
  if (attempt.probe)
    return auth || (status >= 300 && status < 400);
  return auth && !attempt.row.auth_retried && !to.retry_statuses
         && !is_profile(to.retry);
}

payload_fault payload_fault_of(int status, const classification& verdict) {
  if ((verdict.health != health_effect::transient
       && verdict.health != health_effect::auth)
      || verdict.retry_after.count() > 0)
    return payload_fault::no;
  return status == 500 ? payload_fault::likely : payload_fault::possible;
}

const status_set* or_null(const std::optional<status_set>& statuses) {
  return statuses ? &*statuses : nullptr;
}

} // namespace

classification classify_attempt(const attempt_context& attempt,
                                const attempt_result& result) {
  const auto& to = attempt.to;
  if (!result.status)
    return classify_fault(result.error, to.retry_any_error);
  const int status = *result.status;
  auto verdict = classify_at(result, attempt.now, or_null(to.retry_statuses),
                             or_null(to.success_statuses));
  verdict.payload = payload_fault_of(status, verdict);
  verdict.failure.status = status;
  verdict.deliberate = verdict.reason == end_reason::aborted
                       || (to.retry_statuses && status >= 300 && status <= 599
                           && !to.retry_statuses->has(status));
  if (verdict.reason != end_reason::rejected
      && verdict.reason != end_reason::redirected)
    return verdict;
  verdict.recoverable = retries_rejection(status, attempt);
  // `retry_statuses` cannot list an unrequested protocol upgrade.
  if (status < 200 && to.retry_any_error)
    verdict.what = classification::action::retry;
  return verdict;
}

} // namespace postrider::targets
