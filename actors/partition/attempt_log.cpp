#include "actors/partition/attempt_log.hpp"

#include "actors/partition/attempt_spans.hpp"
#include "core/event_key.hpp"
#include "core/public_id.hpp"
#include "core/unique_id.hpp"
#include "targets/format.hpp"
#include "targets/http/wire.hpp"

#include <string>

namespace postrider::actors {

namespace {

constexpr std::string_view component = "partition";

/// Any other id is free text, which can hold personal data.
bool may_be_row_id(std::string_view key) {
  return is_globally_unique(key)
         || (key.starts_with(outbox_key_prefix) && unescaped_key(key) == key);
}

log_fields about(const work& what, const attempt_result* result,
                 std::chrono::milliseconds duration) {
  log_fields out;
  out.event = event_public_id(what.row.event);
  out.delivery = webhook_id(what.row);
  if (what.to)
    out.endpoint = endpoint_public_id(what.to->public_id);
  if (what.event) {
    out.type = what.event->type;
    out.kind = event_kind_name(what.event->kind);
    if (may_be_row_id(what.event->key))
      out.event_key = targets::producer_event_id(*what.event);
  }
  out.attempt = what.row.attempts;
  if (result) {
    out.error = to_string(result->error);
    out.duration = duration;
  }
  return out;
}

std::string answer_of(const attempt_result& result) {
  return result.status ? "returned " + std::to_string(*result.status)
                       : std::string{"did not respond"};
}

std::string failure_text(const settlement_plan& plan,
                         const attempt_result* result) {
  const std::string reason{to_string(plan.reason)};
  if (!result)
    return "delivery failed without a request: " + reason;
  auto text = "attempt failed: "
              + (result->status ? "status " + std::to_string(*result->status)
                                : std::string{to_string(result->error)});
  if (to_string(result->error).starts_with("broker_"))
    text += " (" + result->detail + ")";
  if (plan.state == delivery_state::failed)
    return text + "; dead-lettered as " + reason;
  if (plan.state == delivery_state::retrying)
    return text + "; retrying in " + std::to_string(plan.wait.count()) + " ms";
  return text + "; the delivery is " + std::string{to_string(plan.state)};
}

} // namespace

void write_attempt(const partition_options& options, const work& what,
                   const settlement_plan& plan, const attempt_result* result,
                   std::chrono::milliseconds duration) {
  const auto& log = options.log;
  auto fields = about(what, result, duration);
  if (options.tracer && what.event)
    fields.trace_id = trace_id_of(*options.tracer, *what.event);
  if (result)
    log(level::debug, component, "the receiver " + answer_of(*result), fields);
  if (plan.state == delivery_state::failed
      || (result && plan.state != delivery_state::succeeded))
    log(level::warn, delivery_component, failure_text(plan, result), fields);
  if (plan.state == delivery_state::failed)
    log(level::info, component,
        "delivery dead-lettered: " + std::string{to_string(plan.reason)},
        fields);
}

} // namespace postrider::actors
