#include "core/condition/customer_text.hpp"

#include "core/condition/failure_advice.hpp"

#include <algorithm>
#include <array>

namespace postrider {

namespace {

struct cause_text {
  condition_cause cause;
  std::string_view message;
  std::string_view remedy;
};

constexpr std::string_view nothing_to_do = "You do not need to do anything.";
constexpr std::string_view ask_for_higher_limit =
    "They arrive late, but you do not need to do anything. Contact support if "
    "you need a higher limit.";

/// These follow the words for the last failure.
constexpr auto failure_sequels = [] {
  using enum condition_cause;
  constexpr std::string_view then_send =
      "Once it works, we continue automatically. If events were missed, choose "
      "\"Send missed events\".";
  return std::to_array<cause_text>({
      {max_suspended,
       "The failures went on for so long that we disabled the endpoint, and it "
       "gets no new events.",
       "Then enable the endpoint and choose \"Send missed events\"."},
      {failed_delivery,
       "Later events wait behind the one that failed, because this endpoint "
       "gets them in strict order.",
       "Then open the failed delivery and choose \"Send again\", or cancel it "
       "to skip that event."},
      {circuit_open, "", then_send},
      {errors, "", then_send},
      {dead_letters, "Some events failed and are no longer retried.",
       "Then choose \"Send missed events\"."},
      {backoff, "The events that failed are waiting for our next retry.",
       "To skip the wait, choose \"Send missed events\"."},
      {retry_after, "We are waiting, as its Retry-After header asks.",
       "To end the wait, choose \"Send now\"."},
  });
}();

constexpr auto plain_texts = [] {
  using enum condition_cause;
  return std::to_array<cause_text>({
      {held_delivery,
       "Events wait behind an earlier one for a related endpoint that is "
       "paused or failing, because they are sent in strict order.",
       "Resume or fix that endpoint."},
      {expired, "Some events waited so long that we did not send them.",
       "Choose \"Send missed events\" to get those that are still valid. "
       "Contact support if this happens again."},
      {retry_after,
       "Your endpoint asked us to slow down, so events arrive late.",
       "Raise your rate limit for our requests to catch up sooner. To end the "
       "wait, choose \"Send now\"."},
      {rate, "There are more events than this endpoint's rate limit allows.",
       ask_for_higher_limit},
      {concurrency,
       "There are more events than we may send to this endpoint at once.",
       "Answer faster to catch up, or contact support for a higher limit."},
      {tenant_limit, "There are more events than your account's limits allow.",
       ask_for_higher_limit},
      {ordering,
       "Events arrive late, because we send them in order and wait for each "
       "answer.",
       "Answer faster to catch up: store each event, and do slow work "
       "afterwards."},
      {ramp, "We are sending slowly, so that we do not overload your endpoint.",
       "You do not need to do anything. We speed up as it accepts more."},
      {catching_up, "We are sending the events that had to wait.",
       nothing_to_do},
      {disabled_by_operator,
       "This endpoint is disabled, and gets no new events.",
       "Contact support to have it enabled."},
      {paused_by_operator,
       "This endpoint is paused, and its events are waiting.",
       "Resume the endpoint to get them."},
  });
}();

const cause_text* text_for(const auto& table, condition_cause cause) {
  const auto* found = std::ranges::find(table, cause, &cause_text::cause);
  return found == table.end() ? nullptr : found;
}

std::string two_sentences(std::string_view first, std::string_view second) {
  return std::string{first} + (second.empty() ? "" : " ") + std::string{second};
}

struct customer_words {
  std::string message;
  std::string remedy;
};

customer_words words_for_failure(const condition& of,
                                 const cause_text& sequel) {
  const auto failure = explain_failure(of.detail);
  return {two_sentences(failure.what, sequel.message),
          failure.is_ours
              ? "You do not need to change your endpoint. Contact support if "
                "this lasts."
              : two_sentences(failure.advice, sequel.remedy)};
}

customer_words words_for(const condition& of) {
  if (of.cause == condition_cause::none)
    return {};
  const auto* sequel = text_for(failure_sequels, of.cause);
  const auto* plain = text_for(plain_texts, of.cause);
  if (sequel && (!plain || !of.detail.empty()))
    return words_for_failure(of, *sequel);
  if (plain)
    return {std::string{plain->message}, std::string{plain->remedy}};
  // The platform's faults, whose detail is for the operator.
  constexpr std::string_view resumes =
      "We continue automatically once it is fixed.";
  return {"Your events are delayed by a problem on our side.",
          of.missed.since ? two_sentences(
              resumes,
              "For the events that were missed, choose \"Send missed events\".")
                          : two_sentences(nothing_to_do, resumes)};
}

} // namespace

std::string customer_message(const condition& of) {
  return words_for(of).message;
}

std::string customer_remedy(const condition& of) {
  return words_for(of).remedy;
}

} // namespace postrider
