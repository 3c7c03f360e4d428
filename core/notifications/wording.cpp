#include "core/notifications/wording.hpp"

#include "core/condition/failure_advice.hpp"
#include "core/condition/failure_kind.hpp"
#include "core/notifications/mime.hpp"
#include "core/timestamp.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <initializer_list>

namespace postrider::mail {

namespace {

constexpr std::size_t max_label_characters = 80;
constexpr std::string_view send_missed_advice =
    R"(Choose "Send missed events" on the endpoint's page.)";

struct notice_wording {
  std::string_view of_one;
  std::string_view of_many;
};
/// By `notice_kind`.
constexpr std::array<notice_wording, notice_kind_names.size()> notice_wordings{
    {{"was disabled", "disabled"},
     {"will be disabled", "about to be disabled"},
     {"is failing", "failing"},
     {"is blocked", "blocked"},
     {"is failing again", "failing again"},
     {"missed", "with missed events"},
     {"works again", "working again"}}};

std::string mail_time(condition_time time) {
  const auto text = format_time(time);
  return text.substr(0, 10) + ' ' + text.substr(11, 5) + " UTC";
}

std::string mail_sentences(std::initializer_list<std::string_view> parts) {
  std::string out;
  for (const auto part : parts)
    out.append(out.empty() || part.empty() ? "" : " ").append(part);
  return out;
}

std::string events_in_words(std::int64_t count, bool more) {
  return (more ? "at least " : "") + std::to_string(count)
         + (count == 1 ? " event" : " events");
}

std::string notice_headline(const notice& one) {
  const auto name = one.description.empty()
                        ? one.endpoint + " at " + one.origin
                        : '"' + mail_label(one.description) + '"';
  return mail_sentences(
      {"Webhook endpoint", name,
       notice_wordings.at(static_cast<std::size_t>(one.kind)).of_one,
       one.kind == notice_kind::missed
           ? events_in_words(one.missed.count, one.missed.more)
           : ""});
}

std::string waiting_text(const notice& one) {
  if (one.waiting == 0 || one.kind == notice_kind::disabled)
    return {};
  const auto kept = "We keep " + events_in_words(one.waiting, one.more_waiting);
  // A delivery can run out of attempts before its maximum age.
  const auto until = one.retry_until ? " until " + mail_time(*one.retry_until)
                                           + " at the latest"
                                     : std::string{};
  // What blocks a stream may have had its last attempt.
  if (one.kind == notice_kind::blocked)
    return kept + " waiting" + until + '.';
  return kept + " and retry" + (until.empty() ? " automatically" : until) + '.';
}

/// Empty unless some are dead letters or were dropped.
std::string missed_text(const missed_events& missed) {
  if (missed.count == 0 || !missed.since)
    return {};
  const bool is_one = missed.count == 1 && !missed.more;
  return "The endpoint has missed " + events_in_words(missed.count, missed.more)
         + (is_one ? ", on " : ", the first on ") + mail_time(*missed.since)
         + ". We keep " + (is_one ? "it" : "them")
         + (missed.kept_until ? " until " + mail_time(*missed.kept_until) : "")
         + ", so that we can send " + (is_one ? "it" : "them")
         + " when you ask.";
}

std::string began_text(const notice& one) {
  return "The problem began on " + mail_time(one.since) + '.';
}

notice_text trouble_text(const notice& one) {
  const auto warning = one.kind == notice_kind::disabling && one.disables_at
                           ? "Unless it works by " + mail_time(*one.disables_at)
                                 + ", we will disable the endpoint, and it "
                                   "will get no new events."
                           : std::string{};
  return {notice_headline(one),
          mail_sentences({one.cause, began_text(one), warning}),
          mail_sentences({waiting_text(one), missed_text(one.missed)}),
          one.remedy};
}

notice_text recovery_text(const notice& one) {
  const auto& missed = one.missed;
  notice_text out{
      notice_headline(one),
      mail_sentences({"Your endpoint accepts events again.", began_text(one)}),
      missed_text(missed), std::string{send_missed_advice}};
  if (!out.kept.empty())
    return out;
  if (missed.count > 0) {
    out.kept = "We still retry " + events_in_words(missed.count, missed.more)
               + " automatically.";
    out.advice = R"(To skip the wait, choose "Send missed events" on the )"
                 "endpoint's page.";
  } else if (missed.more) {
    out.kept = "It may have missed events that we have not counted.";
  } else {
    out.kept = "There are no missed events left to send.";
    out.advice.clear();
  }
  return out;
}

notice_text relapse_text(const notice& one) {
  return {notice_headline(one),
          "Your endpoint accepted events again for a while. We will send you "
          "another mail if the new failures last.",
          missed_text(one.missed),
          "Look at the failed deliveries on the endpoint's page."};
}

/// Names a cause only if an attempt shows one. Events can also expire or be
/// dropped through no fault of the customer.
notice_text loss_text(const notice& one) {
  notice_text out{notice_headline(one),
                  "We could not deliver some events, and no longer retry them.",
                  missed_text(one.missed), std::string{send_missed_advice}};
  if (failure_kind_of(one.last_failure) == failure_kind::other)
    return out;
  const auto failure = explain_failure(one.last_failure);
  out.happened += " The latest failure: " + failure.what;
  if (!failure.is_ours)
    out.advice +=
        " If the cause is not fixed yet: " + std::string{failure.advice};
  return out;
}

} // namespace

notice_text word_notice(const notice& one) {
  switch (one.kind) {
  case notice_kind::recovered:
    return recovery_text(one);
  case notice_kind::failing_again:
    return relapse_text(one);
  case notice_kind::missed:
    return loss_text(one);
  default:
    return trouble_text(one);
  }
}

std::string endpoint_details(const notice& one) {
  auto place = "Endpoint " + one.endpoint + " at " + one.origin;
  if (one.types.empty())
    return place;
  return place + ", for "
         + (one.types == "*" ? "all event types" : mail_label(one.types));
}

std::string digest_subject(const digest& news) {
  if (news.total() == 1)
    return notice_headline(news.notices.front());
  std::string counts;
  for (std::size_t kind = 0; kind < news.counts.size(); ++kind)
    if (news.counts.at(kind) > 0)
      counts += (counts.empty() ? "" : ", ")
                + std::to_string(news.counts.at(kind)) + ' '
                + std::string{notice_wordings.at(kind).of_many};
  const bool recovered_with_losses =
      std::ranges::any_of(news.notices, [](const notice& one) {
        return one.kind == notice_kind::recovered && one.missed.since;
      });
  return "Webhook endpoints: " + counts
         + (recovered_with_losses ? "; events were missed" : "");
}

std::string mail_label(std::string_view text) {
  const auto line = single_line(text);
  const auto start = first_code_points(line, max_label_characters);
  return std::string{start} + (start.size() < line.size() ? "…" : "");
}

} // namespace postrider::mail
