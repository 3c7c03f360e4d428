#include "sources/outbox/publish_rows.hpp"

#include "core/limits/ingest_costs.hpp"
#include "sources/queue/message_event.hpp"

#include <unordered_map>
#include <utility>

namespace postrider::sources {

namespace {

struct submitted_row {
  std::size_t index;
  std::string tenant;
  bool is_tombstone;
};

void stop_at(batch_outcome& out, std::size_t index, source_state state,
             std::string error) {
  out.rows.resize(index);
  out.state = state;
  out.error = std::move(error);
  out.limit.reset();
}

void stop_at_limit(batch_outcome& out, std::size_t index, tenant_limit limit,
                   std::string_view name) {
  stop_at(out, index, source_state::throttled,
          "tenant " + limit.tenant + " has reached its " + std::string{name});
  out.limit = std::move(limit);
}

void apply_results(std::span<const ingest_result> results,
                   std::span<const submitted_row> submitted, bool strict,
                   batch_outcome& out) {
  using status = ingest_result::status;
  for (std::size_t i = 0; i < submitted.size(); ++i) {
    const auto& [index, tenant, is_tombstone] = submitted[i];
    if (results[i].what == status::over_quota)
      return stop_at_limit(out, index, {tenant, true},
                           results[i].monthly ? "monthly quota (monthly_events)"
                                              : "daily quota (daily_bytes)");
    if (results[i].what == status::deferred)
      return stop_at(out, index, source_state::running, {});
    out.rows[index] = {rejection_reason(results[i], tenant),
                       results[i].what == status::duplicate,
                       results[i].what == status::accepted
                           && results[i].deliveries == 0};
    if (is_tombstone
        && (results[i].what == status::schema_mismatch
            || results[i].what == status::key_conflict))
      out.rows[index] = {.failure = {}, .skipped = true};
    if (strict && !out.rows[index].failure.empty())
      return stop_at(out, index + 1, source_state::running, {});
  }
}

/// Limits the work that each tenant has in one commit.
class work_shares {
public:
  work_shares(const ingest_port& ingest, const source_settings& source)
      : ingest_{ingest},
        limit_{(has_several_tenants(source) ? 2 : 32)
               * ingest_costs::short_commit} {}

  /// A tenant's first event always fits.
  bool add(const std::string& tenant) {
    const auto work = ingest_.work_of ? ingest_.work_of(tenant) : 0;
    if (work <= ingest_costs::ordinary)
      return true;
    const auto sum = used_[tenant] += work;
    if (sum == work || sum <= limit_)
      return true;
    if (ingest_.on_throttled)
      ingest_.on_throttled(tenant);
    return false;
  }

private:
  const ingest_port& ingest_;
  std::int64_t limit_;
  std::unordered_map<std::string, std::int64_t> used_;
};

} // namespace

bool has_several_tenants(const source_settings& source) {
  const auto& selectors = source.queue.mapping.tenant;
  return is_queue(source.kind)
             ? !selectors.empty()
                   && selectors.front().from
                          != message_selector::origin::constant
             : !source.columns.tenant.empty();
}

batch_outcome publish_rows(std::span<const store::outbox_row> rows,
                           const source_settings& source,
                           const event_rules& rules, const ingest_port& ingest,
                           const during_commit& meanwhile) {
  batch_outcome out;
  std::vector<new_event> events;
  std::vector<submitted_row> submitted;
  work_shares shares{ingest, source};
  events.reserve(rows.size());
  for (const auto& row : rows) {
    auto converted = is_queue(source.kind)
                         ? message_to_event(row, source, rules)
                         : to_event(row, source, rules);
    auto* event = std::get_if<new_event>(&converted);
    const bool is_tombstone = is_queue(source.kind) && !row.payload;
    if (!event && is_tombstone) {
      out.rows.emplace_back().skipped = true;
    } else if (!event) {
      out.rows.push_back({std::get<std::string>(std::move(converted))});
      if (source.strict)
        break;
    } else if (ingest.is_parked && ingest.is_parked(event->tenant)) {
      out.rows.emplace_back().parked_for = std::move(event->tenant);
    } else if (!shares.add(event->tenant)) {
      stop_at_limit(out, out.rows.size(), {event->tenant, false},
                    "share of a commit, since its events are expensive");
      out.state = source_state::running;
      break;
    } else if (!ingest.admit(event->tenant)) {
      stop_at_limit(out, out.rows.size(), {event->tenant, false},
                    "rate limit (ingest_rate)");
      break;
    } else {
      submitted.push_back({out.rows.size(), event->tenant, is_tombstone});
      events.push_back(std::move(*event));
      out.rows.emplace_back();
    }
  }
  if (events.empty())
    return out;
  const auto answer = ingest.submit(std::move(events), meanwhile);
  const auto first = submitted.front().index;
  switch (answer.what) {
  case ingest_status::stored:
    apply_results(answer.results, submitted, source.strict, out);
    break;
  case ingest_status::overloaded:
    stop_at(out, first, source_state::throttled,
            "the ingest queue is full (api.queue_limit)");
    break;
  case ingest_status::draining:
    stop_at(out, first, source_state::throttled, {});
    break;
  case ingest_status::unavailable:
    stop_at(out, first, source_state::failing,
            "Postrider's database is unavailable");
    break;
  case ingest_status::too_costly:
  case ingest_status::failed:
    // The caller's next batches are smaller, which isolates the row at fault.
    if (submitted.size() > 1) {
      stop_at(out, first, source_state::running, {});
    } else {
      stop_at(out, first + 1, source_state::running, {});
      out.rows[first].failure = "Postrider's database rejected the event; the "
                                "node's log has the cause";
    }
    break;
  }
  return out;
}

} // namespace postrider::sources
