#include "api/deliveries/delivery_schemas.hpp"

#include "api/deliveries/status_filter.hpp"
#include "core/retry/outcome.hpp"

namespace postrider::api {

std::vector<std::string_view> delivery_states() {
  using enum delivery_state;
  return {to_string(queued),    to_string(retrying), to_string(held),
          to_string(succeeded), to_string(failed),   to_string(cancelled),
          to_string(scheduled)};
}

std::vector<std::string_view> end_reasons() {
  std::vector<std::string_view> out;
  for (auto i = 1; i <= static_cast<int>(end_reason::payload_erased); ++i)
    out.push_back(to_string(static_cast<end_reason>(i)));
  return out;
}

std::vector<member> delivery_members() {
  return {
      {"id", id_of_kind("dlv"), "Sent as the `webhook-id` header.", always},
      {"event", id_of_kind("evt"), "", always},
      {"endpoint", id_of_kind("ep"), "", always},
      {"tenant", a_text, "", always},
      {"state", one_of(delivery_states()), "", always},
      {"reason", a_text, "Why the delivery was dead-lettered or cancelled."},
      {"attempts", a_count, "Number of attempts so far.", always},
      {"accepted_at", a_time, "When the event was accepted.", always},
      {"due_at", a_time,
       "Time of the next attempt, if the delivery is retrying or scheduled."},
      {"ended_at", a_time, ""},
      {"last_status_code", a_count, ""},
      {"last_error", a_text, ""},
      {"replay",
       object_of({{"id", id_of_kind("dlv"), "", always},
                  {"state", one_of(delivery_states()), "", always}}),
       "If this delivery has not succeeded and its event was replayed to the "
       "same endpoint: a replay that succeeded, else a pending one, else the "
       "latest."},
      {"event_details", R"({"$ref":"#/components/schemas/Event"})",
       "The event, if requested with `include` and still retained."},
      {"attempts_made", list_of(R"({"$ref":"#/components/schemas/Attempt"})"),
       "The last ten attempts, oldest first, if requested with `include`."}};
}

member included_details() {
  return {"include", list_of(one_of({"event", "attempts"})),
          "Embeds each delivery's event (without the payload), its last ten "
          "attempts, or both."};
}

std::vector<member> with_result(std::vector<member> others) {
  auto more = result_parameters();
  others.insert(others.end(), more.begin(), more.end());
  return others;
}

} // namespace postrider::api
