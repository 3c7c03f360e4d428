#include "targets/broker_target.hpp"

#include "targets/event_message.hpp"
#include "targets/http/wire.hpp"

#include <algorithm>
#include <utility>

namespace postrider::targets {

bool broker_target::is_usable(const endpoint& to,
                              std::chrono::sys_seconds now) const {
  return to.target && to.broker && may_sign(to, now);
}

message broker_target::encode(const attempt_context& attempt,
                              const event_content& event,
                              const wire_options& options) const {
  auto out = event_message(attempt, event, options);
  out.route = route(attempt, event);
  return out;
}

classification broker_target::classify(const attempt_context& attempt,
                                       const attempt_result& result) const {
  using enum classification::action;
  if (result.confirmed)
    return {succeed, end_reason::none, health_effect::clears};
  if (result.error == attempt_error::broker_rejected)
    return {fail, end_reason::rejected, health_effect::none};
  // Unlike a tenant's internal URL, this is fixed by adding to `guard.brokers`.
  if (result.error == attempt_error::address_blocked)
    return {retry, end_reason::none, health_effect::transient};
  if (result.error == attempt_error::broker_unroutable && attempt.to.broker
      && member_or(attempt.to.broker->target, "unroutable") == "fail")
    return {.what = fail, .reason = end_reason::rejected, .deliberate = true};
  // Messages with other routing keys may well have a queue.
  if (result.error == attempt_error::broker_unroutable)
    return {retry, end_reason::none, health_effect::none};
  return classify_fault(result.error, attempt.to.retry_any_error);
}

const broker_target& broker_of(target_kind kind) {
  return dynamic_cast<const broker_target&>(
      *all_targets()[static_cast<std::size_t>(kind)]);
}

std::optional<settings_error> check_broker(target_kind kind,
                                           const broker_settings& settings) {
  if (is_partial_basic(settings.auth))
    return settings_error{"/auth", "needs both a user name and a password"};
  return broker_of(kind).check(settings);
}

std::optional<settings_error>
unknown_setting(const target_members& target,
                std::initializer_list<std::string_view> known) {
  for (const auto& [name, value] : target) {
    if (std::ranges::find(known, name) != known.end())
      continue;
    auto what = "has no setting `" + name + "`; valid:";
    for (const auto each : known)
      what.append(what.ends_with(':') ? " " : ", ").append(each);
    return settings_error{"/target", std::move(what)};
  }
  return std::nullopt;
}

std::vector<header_view> broker_headers(const message& of) {
  constexpr std::size_t usual_count = 12;
  std::vector<header_view> out;
  out.reserve(usual_count);
  for (auto rest = of.headers.text(); !rest.empty();) {
    const auto line = rest.substr(0, rest.find('\r'));
    rest.remove_prefix(line.size() + 2);
    const auto name = line.substr(0, line.find(':'));
    const auto value = line.substr(name.size() + 2);
    if (name != "user-agent" && !(name == "accept" && value == "*/*"))
      out.push_back({name, value});
  }
  return out;
}

bool is_past_lease(const attempt_job& job,
                   std::chrono::steady_clock::time_point now) {
  return job.begin_before
         && now.time_since_epoch()
                >= std::chrono::nanoseconds{job.begin_before->load()};
}

bool must_abort(const attempt_job& job,
                std::chrono::steady_clock::time_point now) {
  return is_past_lease(job, now - job.abort_after);
}

void finish(attempt_job& job, std::chrono::steady_clock::time_point started,
            attempt_error error, std::string detail) {
  attempt_result result;
  result.confirmed = error == attempt_error::none;
  result.error = error;
  result.detail = std::move(detail);
  result.connection_reused = true;
  result.timings.total = std::chrono::ceil<std::chrono::milliseconds>(
      std::chrono::steady_clock::now() - started);
  std::exchange(job.done, nullptr)(std::move(result));
}

} // namespace postrider::targets
