#include "api/deliveries/retry_answers.hpp"

namespace postrider::api {

std::optional<problem> refusal_of(store::retry_answer said) {
  switch (said) {
  case store::retry_answer::scheduled:
    break;
  case store::retry_answer::not_found:
    return no_delivery();
  case store::retry_answer::wrong_state:
    return problem{409, "wrong_state",
                   "only a failed, cancelled or retrying delivery can be "
                   "retried"};
  case store::retry_answer::endpoint_disabled:
    return problem{409, "endpoint_disabled",
                   "the endpoint is disabled: enable it first with POST "
                   "/v1/endpoints/{id}/enable"};
  case store::retry_answer::event_dropped:
    return problem{409, "event_dropped",
                   "the event is past retention (retention.events, "
                   "retention.dead_letters) or its payload was erased "
                   "or has expired"};
  case store::retry_answer::not_due:
    return problem{409, "not_due",
                   "the event cannot be sent before its deliver_at; publish "
                   "a new event instead"};
  }
  return std::nullopt;
}

std::optional<problem> refuse_early(const store::event_row& event) {
  const auto now = std::chrono::floor<std::chrono::milliseconds>(
      std::chrono::system_clock::now());
  if (event.deliver_at && *event.deliver_at > now)
    return refusal_of(store::retry_answer::not_due);
  return std::nullopt;
}

} // namespace postrider::api
