#include "core/public_id.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/error.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

// Changes of health lock the endpoint first, as `move_health` does.
constexpr const char* lock_sql = R"(
select id, version from postrider.endpoint
where public_id = $1::uuid and deleted_at is null for no key update)";

constexpr const char* operate_sql =
    "select postrider.operate_health($1::int8, $2, $3, $4)";

// Each walks an index and ends at the limit. Event ids serve as times here, and
// a delivery that was scheduled counts from its due time.
constexpr const char* count_sql = R"(
select (select count(*) from
          /*plain*/ (select from postrider.delivery d
                     where d.endpoint = e.id limit $2::int4) /*end*/
          /*citus: postrider.open_deliveries(e.id, 0, $2::int4) */ o)::int4 as open,
       (select count(*) from
          /*plain*/ (select from postrider.delivery d
                     where d.endpoint = e.id and d.due_at = 'infinity'
                     limit $2::int4) /*end*/
          /*citus: postrider.held_deliveries(e.id, $2::int4) */ h)::int4 as held,
       (select coalesce(postrider.uuid_at(d.scheduled_for), d.event)
        from postrider.held_deliveries(e.id, 1) d) as oldest,
       (extract(epoch from now()) * 1000)::int8 as now_ms,
       head.event as head_event,
       postrider.ms_until(now() + e.max_age) - postrider.ms_until(head.deadline)
         as head_age_ms,
       (select -postrider.ms_until(d.due_at)
        from postrider.retrying_deliveries(e.id, '-infinity', 1) d)
         as retry_lag_ms,
       (select b.causes[array_position(b.endpoints, e.id)]
        from postrider.partition p
        join postrider.node_bottleneck b on b.node = p.owner
        where p.id = e.partition and b.sampled_at > now() - interval '15 s')
         as bottleneck
from postrider.endpoint e
left join (
  select coalesce(postrider.uuid_at(d.scheduled_for), d.event) as event,
         d.deadline
  from postrider.delivery d
  where d.endpoint = (select id from postrider.endpoint
                      where public_id = $1::uuid)
    and d.state <> 'retrying' and isfinite(d.deadline)
  order by d.id + 0 limit 1) head on true
where e.public_id = $1::uuid and e.deleted_at is null)";

// The longest wait in a strict stream, and the first delivery of that stream.
// A row that waits for its gap timeout is looked for among the next retries.
constexpr const char* blocked_sql = R"(
select -postrider.ms_until(w.blocked_at) as wait_ms, b.event,
       coalesce(b.scheduled_as / 256, b.id) as id,
       coalesce(b.scheduled_as % 256, b.home) as partition,
       b.state = 'held' as held
from postrider.endpoint e
cross join lateral (
  select d.blocked_at, d.stream from (
    select * from postrider.retrying_deliveries(e.id, '6000-01-01', 1)
    union all
    select * from postrider.retrying_deliveries(e.id, now(), 1000)) d
  where d.blocked_at is not null order by d.blocked_at limit 1) w
cross join lateral (
  select d.* from postrider.strict_members(e.id) m,
                  postrider.stream_blockers(m.member, w.stream, 1) d
  order by d.place limit 1) b
where e.public_id = $1::uuid and e.ordering = 'strict')";

std::chrono::milliseconds lag_of(const pqxx::row& row) {
  std::int64_t age = 0;
  if (!row["head_event"].is_null()) {
    const time_ms accepted = postrider::time_of(id_of(row["head_event"]));
    age =
        row["now_ms"].as<std::int64_t>() - accepted.time_since_epoch().count();
    // A replayed delivery is younger than its event. Its deadline shows by how
    // much, unless the retry policy has changed since.
    if (const auto own = row["head_age_ms"].as<std::int64_t>(); own >= 0)
      age = std::min(age, own);
  }
  return std::chrono::milliseconds{std::max<std::int64_t>(
      {0, age, row["retry_lag_ms"].as<std::int64_t>(0)})};
}

constexpr const char* name_of(health_action what) {
  switch (what) {
  case health_action::pause:
    return "pause";
  case health_action::resume:
    return "resume";
  case health_action::disable:
    return "disable";
  case health_action::enable:
    break;
  }
  return "enable";
}

} // namespace

bool operate_endpoint(transaction& work, std::int64_t key, const uuid& id,
                      health_action what, const std::string& note) {
  return work
      .exec_params1(operate_sql, key, endpoint_public_id(id), name_of(what),
                    note)[0]
      .as<bool>();
}

std::optional<endpoint_row>
operate_endpoint(catalog& db, const uuid& id, health_action what,
                 const std::string& note,
                 std::optional<std::int64_t> expected) {
  return db.state().link.run([&](transaction& work)
                                 -> std::optional<endpoint_row> {
    const auto found = work.exec_params(lock_sql, to_string(id));
    if (found.empty())
      return std::nullopt;
    const auto version = found[0]["version"].as<std::int64_t>();
    if (expected && *expected != version)
      throw error{error::kind::conflict,
                  fmt::format("version: the current version is {}, not {}",
                              version, *expected)};
    const bool by_portal = db.state().by.portal_link.has_value();
    const auto was = find_endpoint(work, id);
    if (by_portal && was && what == health_action::enable)
      refuse_if_operator_disabled(was->health, name_of(what));
    else if (by_portal && was)
      refuse_if_operator_paused(was->health, name_of(what));
    const auto key = found[0]["id"].as<std::int64_t>();
    if (!operate_endpoint(work, key, id, what, note))
      return std::nullopt;
    if (by_portal && what == health_action::pause)
      work.exec_params0("update postrider.endpoint_health "
                        "set paused_by_portal = true where endpoint = $1",
                        key);
    auto out = find_endpoint(work, id);
    note_endpoint(work, db.state().by,
                  fmt::format("endpoint.{}d", name_of(what)), was, out);
    return out;
  });
}

std::optional<open_row> count_open(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work) -> std::optional<open_row> {
    walk_only(work);
    work.exec0("set local enable_seqscan = off");
    const auto rows =
        work.exec_params(count_sql, to_string(id), open_row::most + 1);
    if (rows.empty())
      return std::nullopt;
    open_row out;
    out.open = rows[0]["open"].as<int>();
    out.held = rows[0]["held"].as<int>();
    out.lag = lag_of(rows[0]);
    out.sampled = parse_bottleneck(rows[0]["bottleneck"].c_str());
    if (!rows[0]["oldest"].is_null())
      out.oldest_held = postrider::time_of(id_of(rows[0]["oldest"]));
    for (const auto& row : work.exec_params(blocked_sql, to_string(id))) {
      out.lag = std::max(out.lag, std::chrono::milliseconds{
                                      row["wait_ms"].as<std::int64_t>()});
      out.blocker_is_held = row["held"].as<bool>();
      out.blocked_by = delivery_public_id(
          {row["id"].as<std::int64_t>(),
           static_cast<std::uint16_t>(row["partition"].as<int>()),
           salt_of(id_of(row["event"]))});
    }
    return out;
  });
}

} // namespace postrider::store
