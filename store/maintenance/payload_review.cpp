#include "store/maintenance/payload_review.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/tenants/tenant_reuse.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/maintenance/payload_needs.hpp"

#include <algorithm>
#include <unordered_map>

namespace postrider::store {

namespace {

// These bound how long a step holds the retention lock.
constexpr std::int64_t deliveries_per_block = 8'192;
constexpr int most_blocks_at_once = 16;
constexpr std::int64_t most_bytes_at_once = 64 << 20;

const std::string select_payloads =
    std::string{"select v.id, "} + event_owner + R"(, v.payload_lifetime,
       coalesce(v.first_delivery, 0), coalesce(v.last_delivery, 0),
       pg_column_size(v.payload), v.erased_at is not null
from postrider.event v )";

constexpr const char* tenant_lifetimes_sql = R"(
select given.id, t.id is null, t.payload_lifetime,
       exists (select from postrider.payload_rescan r
               where r.tenant in (given.id collate "C", '') and r.running)
from unnest($1::text[]) as given(id)
left join postrider.tenant t on t.id = given.id collate "C")";

constexpr const char* remove_payloads_sql = R"(
update postrider.event
set expired_size = octet_length(payload), payload = '', erased_at = now()
where id = any($1::uuid[]) and erased_at is null)";

constexpr const char* note_freed_sql = R"(
insert into postrider.freed_bytes as f (day, bytes, mark)
values ($1::date, $2::int8, $2::int8)
on conflict (day) do update
set bytes = f.bytes + $2::int8,
    mark = case when f.bytes + $2::int8 > f.mark * 1.01
                then f.bytes + $2::int8 else f.mark end,
    marked_at = case when f.bytes + $2::int8 > f.mark * 1.01
                     then now() else f.marked_at end)";

constexpr const char* add_checks_sql = R"(
insert into postrider.payload_check (due_at, size, events)
select timestamptz 'epoch' + due * interval '1 ms', cardinality(events::uuid[]),
       events::uuid[]
from unnest($1::int8[], $2::text[]) as given(due, events))";

struct tenant_rule {
  bool deleted = false;
  std::optional<payload_lifetime> lifetime;
  bool rescanned = false;
};

std::unordered_map<std::string, tenant_rule>
read_tenant_rules(transaction& work, const pqxx::result& events) {
  std::unordered_map<std::string, tenant_rule> out;
  std::vector<std::string> ids;
  for (const auto& row : events)
    if (out.try_emplace(row[1].c_str()).second)
      ids.emplace_back(row[1].c_str());
  for (const auto& row :
       work.exec_params(tenant_lifetimes_sql, text_array(ids)))
    out[row[0].c_str()] = {row[1].as<bool>(), optional_seconds_of(row[2]),
                           row[3].as<bool>()};
  return out;
}

day day_of_event(const uuid& id) {
  return std::chrono::floor<std::chrono::days>(postrider::time_of(id));
}

} // namespace

void payload_review::add_checks(std::span<const uuid> events) {
  if (!events.empty())
    add(work_.exec_params(select_payloads + "where v.id = any($1::uuid[])",
                          day_table::id_array(events)),
        tenants::all, true);
}

uuid payload_review::add_range(const uuid& from, const uuid& until,
                               tenants which) {
  const auto stop = std::min(
      until, day_table::first_id(day_of_event(from) + std::chrono::days{1}));
  const auto rows = work_.exec_params(
      select_payloads
          + "where v.id >= $1::uuid and v.id < $2::uuid order by v.id limit $3",
      to_string(from), to_string(stop), events_at_once);
  add(rows, which, false);
  return std::ssize(rows) < events_at_once
             ? stop
             : day_table::next_id(id_of(rows[events_at_once - 1][0]));
}

void payload_review::add(const pqxx::result& events, tenants which,
                         bool had_lifetime) {
  if (events.empty())
    return;
  const auto rules = read_tenant_rules(work_, events);
  for (const auto& row : events) {
    const auto& tenant = rules.at(row[1].c_str());
    if (row[6].as<bool>() || (which == tenants::rescanned && !tenant.rescanned))
      continue;
    // A deleted tenant's lifetime is gone, but it has set the time of the
    // check.
    const auto lifetime =
        had_lifetime && tenant.deleted
            ? until_delivered
            : effective_lifetime(rules_.payloads, tenant.lifetime,
                                 optional_seconds_of(row[2]));
    if (!lifetime)
      continue;
    const auto event = id_of(row[0]);
    const auto due = postrider::time_of(event) + *lifetime;
    if (due > now_) {
      checks_[next_payload_check(now_, due, shortest_wait_)].push_back(event);
      continue;
    }
    const auto first = row[3].as<std::int64_t>();
    // Those without deliveries would stretch the first block's range.
    due_[first == 0 ? -1 : first / deliveries_per_block].push_back(
        {event, due, first, row[4].as<std::int64_t>(),
         row[5].as<std::int64_t>()});
  }
}

payload_review::result payload_review::finish() {
  int blocks_left =
      !due_.empty() && day_table::take_turn(work_) ? most_blocks_at_once : 0;
  for (auto& [number, block] : due_) {
    // A rescan can add an event that also has a check.
    std::ranges::sort(block, {}, &due_payload::event);
    const auto same = [](const due_payload& one, const due_payload& other) {
      return one.event == other.event;
    };
    block.erase(std::unique(block.begin(), block.end(), same), block.end());
    if (blocks_left-- > 0 && chosen_bytes_ < most_bytes_at_once)
      choose_unneeded(block);
    else
      for (const auto& one : block)
        postpone(one);
  }
  std::vector<std::int64_t> times;
  std::vector<std::string> lists;
  for (const auto& [at, events] : checks_)
    for (std::span rest{events}; !rest.empty();) {
      const auto size = std::min<std::size_t>(rest.size(), events_at_once);
      times.push_back(at.time_since_epoch().count());
      lists.push_back(day_table::id_array(rest.first(size)));
      rest = rest.subspan(size);
    }
  if (!times.empty())
    work_.exec_params0(add_checks_sql, number_array(times), text_array(lists));
  remove_chosen();
  return {std::ssize(chosen_), postponed_};
}

void payload_review::choose_unneeded(std::span<const due_payload> block) {
  std::vector<uuid> events;
  for (const auto& one : block)
    events.push_back(one.event);
  const auto needed = needed_payloads(
      work_, events,
      std::ranges::min(block, {}, &due_payload::first_delivery).first_delivery,
      std::ranges::max(block, {}, &due_payload::last_delivery).last_delivery,
      first_kept(now_, rules_.dead_letters));
  for (const auto& one : block) {
    if (needed.contains(one.event)) {
      checks_[next_payload_check(now_, one.due, shortest_wait_)].push_back(
          one.event);
    } else if (chosen_bytes_ >= most_bytes_at_once) {
      postpone(one);
    } else {
      chosen_.push_back(one.event);
      chosen_bytes_ += one.bytes;
      freed_[day_of_event(one.event)] += one.bytes;
    }
  }
}

void payload_review::postpone(const due_payload& one) {
  checks_[now_].push_back(one.event);
  postponed_ = true;
}

void payload_review::remove_chosen() {
  if (chosen_.empty())
    return;
  work_.exec_params0(remove_payloads_sql, day_table::id_array(chosen_));
  for (const auto& [which, bytes] : freed_)
    work_.exec_params0(note_freed_sql, day_table::date_of(which), bytes);
}

} // namespace postrider::store
