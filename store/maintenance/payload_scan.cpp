#include "store/maintenance/payload_scan.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/day_table.hpp"

#include <algorithm>

namespace postrider::store {

namespace {

// An event's id is drawn just before its transaction takes its first lock. On
// Citus a worker draws it, by its own clock.
constexpr std::chrono::milliseconds publisher_slack{500};
constexpr std::chrono::milliseconds publisher_slack_on_citus{5'000};

constexpr const char* read_scan_sql = R"(
select lifetime, horizon, next_horizon, publishers, position, rescan_from,
       rescan_until,
       exists (select from postrider.tenant where payload_lifetime is not null)
from postrider.payload_scan)";

constexpr const char* save_scan_sql = R"(
update postrider.payload_scan
set (lifetime, horizon, next_horizon, publishers, position, rescan_from,
     rescan_until)
  = ($1::int4, $2::uuid, $3::uuid, $4::int8[], $5::uuid, $6::uuid, $7::uuid))";

// Of those in $1, or of all if that is null. A publisher takes its transaction
// id before it draws an event id, and then routes the event.
constexpr const char* event_writers_sql = R"(
with locks as materialized (select * from pg_locks)
select array_agg(x.transactionid::text::int8) from locks x
where x.locktype = 'transactionid' and x.mode = 'ExclusiveLock'
  and x.pid is distinct from pg_backend_pid()
  and (x.transactionid::text::int8 = any($1::int8[])) is not false
  and x.virtualtransaction in (
    select virtualtransaction from locks
    where relation in ('postrider.subscription'::regclass,
                       'postrider.event'::regclass)
      and database = (select oid from pg_database
                      where datname = current_database())))";

constexpr const char* request_rescan_sql = R"(
insert into postrider.payload_rescan (tenant, since) values ('', 'epoch')
on conflict do nothing)";

constexpr const char* begin_rescan_sql = R"(
with begun as (update postrider.payload_rescan set running = true returning since)
select postrider.uuid_at(min(since)) from begun)";

constexpr const char* first_event_sql = R"(
select id from postrider.event where id >= $1::uuid order by id limit 1)";

/// The row of `payload_scan`.
struct scan_state {
  std::optional<payload_lifetime> lifetime;
  std::optional<uuid> horizon;
  std::optional<uuid> next_horizon;
  std::optional<std::string> publishers;
  std::optional<uuid> position;
  std::optional<uuid> rescan_from;
  std::optional<uuid> rescan_until;

  bool operator==(const scan_state&) const = default;
};

scan_state scan_state_of(const pqxx::row& row) {
  const auto id = [&](int at) {
    return row[at].is_null() ? std::nullopt : std::optional{id_of(row[at])};
  };
  return {optional_seconds_of(row[0]),
          id(1),
          id(2),
          optional_text_of(row[3]),
          id(4),
          id(5),
          id(6)};
}

void save_scan(transaction& work, const scan_state& state) {
  const auto text = [](const std::optional<uuid>& id) {
    return id ? std::optional{to_string(*id)} : std::nullopt;
  };
  work.exec_params0(
      save_scan_sql,
      state.lifetime ? std::optional{state.lifetime->count()} : std::nullopt,
      text(state.horizon), text(state.next_horizon), state.publishers,
      text(state.position), text(state.rescan_from), text(state.rescan_until));
}

void advance_horizon(transaction& work, scan_state& state, payload_time now) {
  const auto await_publishers = [&] {
    state.publishers = optional_text_of(
        work.exec_params1(event_writers_sql, state.publishers)[0]);
    if (!state.publishers)
      state.horizon = state.next_horizon;
  };
  if (state.publishers)
    await_publishers();
  if (state.publishers)
    return;
  state.next_horizon = day_table::first_id(
      now - (work.distributed() ? publisher_slack_on_citus : publisher_slack));
  await_publishers();
}

/// Returns whether the rescan has more to do.
bool continue_rescan(transaction& work, scan_state& state, const uuid& scanned,
                     payload_review& review) {
  if (!state.rescan_from || !state.rescan_until) {
    const auto since = work.exec1(begin_rescan_sql);
    if (since[0].is_null())
      return false;
    const auto first = work.exec_params(first_event_sql, text_of(since[0]));
    state.rescan_from = first.empty() ? scanned : id_of(first[0][0]);
    state.rescan_until = scanned;
  }
  if (*state.rescan_from < *state.rescan_until) {
    state.rescan_from =
        review.add_range(*state.rescan_from, *state.rescan_until,
                         payload_review::tenants::rescanned);
  } else {
    work.exec0("delete from postrider.payload_rescan where running");
    state.rescan_from = state.rescan_until = std::nullopt;
  }
  return true;
}

payload_scan_progress continue_scan(transaction& work, scan_state& state,
                                    payload_time now, payload_review& review) {
  if (state.position >= state.horizon || !state.horizon)
    advance_horizon(work, state, now);
  if (!state.horizon)
    return {false, postrider::time_of(state.next_horizon.value_or(uuid{}))};
  const auto horizon = *state.horizon;
  // The horizon is lower if the clock was set back.
  const auto from = std::min(state.position.value_or(horizon), horizon);
  // First, so that it ends where the scan under the new lifetime begins.
  const bool rescanning = continue_rescan(work, state, from, review);
  const auto next =
      from < horizon
          ? review.add_range(from, horizon, payload_review::tenants::all)
          : from;
  state.position = next;
  return {rescanning || next < horizon, postrider::time_of(next)};
}

} // namespace

payload_scan_progress
scan_payloads(transaction& work, std::optional<payload_lifetime> installation,
              payload_time now, payload_review& review) {
  const auto row = work.exec1(read_scan_sql);
  const auto stored = scan_state_of(row);
  scan_state state;
  payload_scan_progress out{false, now};
  if (installation || row[7].as<bool>()) {
    state = stored;
    state.lifetime = installation;
    if (installation && (!stored.lifetime || installation < stored.lifetime))
      work.exec0(request_rescan_sql);
    out = continue_scan(work, state, now, review);
  } else if (stored.rescan_from) {
    work.exec0("delete from postrider.payload_rescan where running");
  }
  if (state != stored)
    save_scan(work, state);
  return out;
}

} // namespace postrider::store
