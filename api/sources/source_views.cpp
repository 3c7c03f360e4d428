#include "api/sources/source_views.hpp"

#include "api/problems/condition_view.hpp"
#include "api/sources/webhook_body.hpp"
#include "core/source_settings.hpp"
#include "core/source_status.hpp"

namespace postrider::api {

std::optional<any_source> find_any_source(const call& of, store::catalog& db) {
  const std::string id{of.parameter};
  if (sees_outboxes(of.who))
    if (auto outbox = store::find_source(db, id))
      return *std::move(outbox);
  return store::find_webhook_source(db, id, of.who.tenant);
}

const shape& source_shown() {
  static const shape shown = [] {
    std::vector<std::string_view> kinds{source_kind_names.begin(),
                                        source_kind_names.end()};
    kinds.push_back(webhook_kind);
    std::vector<member> members{
        {"id", an_own_id, "The source's `name`.", always},
        {"kind", one_of(kinds), "", always},
        {"condition", condition_schema(), "", always},
        {"state",
         one_of({source_state_names.begin(), source_state_names.end()}), ""},
        {"owner", a_text, "Name of the node that runs it."},
        {"lag_seconds", a_number, "Age of the oldest unpublished row."},
        {"retained_wal_bytes", a_count,
         "WAL retained by its replication slot."},
        {"failed_rows", a_count, ""},
        {"parked_rows", a_count,
         "Rows that it has read, and that wait for a rate limit, a quota or a "
         "failed row."},
        {"last_error", a_text, "The latest reason why it was not running."},
        {"last_error_at", a_time, ""},
        {"slot_loss", a_text,
         "Why rows may be missing. Present until acknowledged."},
        {"slot_lost_at", a_time, "When that was last noticed."},
        {"reported_at", a_time, ""}};
    for (auto& one : webhook_source_members())
      members.push_back(std::move(one));
    return shape{"Source",
                 "An outbox source as its owner last reported it, with the "
                 "members from `state` to `reported_at`, or a webhook source, "
                 "with the members after them.",
                 std::move(members)};
  }();
  return shown;
}

problem no_source() {
  return not_found("source not found; an outbox source is listed once a node "
                   "has started it");
}

} // namespace postrider::api
