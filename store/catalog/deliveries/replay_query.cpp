#include "store/catalog/deliveries/replay_query.hpp"

#include "store/catalog/tenants/tenant_reuse.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>
#include <nlohmann/json.hpp>

namespace postrider::store {

namespace {

// What `chosen` tells of each delivery to be made. The intake is null where
// there is nothing to send or nobody to send it to.
constexpr const char* made_of = R"(
v.size,
case when e.ordering_key = 'endpoint' then 0
     when e.ordering_key = 'event'
     then coalesce(hashtextextended(v.ordering_key, 0), 0)
     else (select postrider.stream_of(e.ordering_key, null, k.headers, k.payload)
           from postrider.event_by_id(v.id) k) end as stream,
e.partition, e.max_age, coalesce(e.group_id, 0) as order_group,
case when v.expires_at > now() then v.expires_at end as expires_at,
case when e.deleted_at is null and v.id is not null
     then coalesce(h.intake, 'queued') end as intake)";

// Beyond the deliveries that it takes, a query looks up about so many routes.
constexpr int spare_routes = 50'000;

constexpr const char* find_sql = R"(
select (select json_agg(c order by ordinal) from chosen c) as chosen, place.*
from place)";

// The transaction has its id already: it has locked the operation. So the
// reader takes these rows for late ones if need be.
constexpr const char* make_sql = R"(
with chosen as materialized (
  select * from json_to_recordset($1::json) as c(
    ordinal int8, event uuid, endpoint int8, size int4, stream int8,
    partition int2, max_age interval, expires_at timestamptz, intake text)
), fresh as (
  insert into postrider.delivery (endpoint, stream, deadline, event, size,
                                  partition, state, due_at, expires)
  select endpoint, stream, least(now() + max_age, expires_at), event, size,
         partition, intake,
         case when intake = 'held' then 'infinity'::timestamptz end,
         case when expires_at is not null then true end
  from chosen where intake <> 'cancelled'
  order by ordinal
  returning event, endpoint, id, state
), noted as (
  insert into postrider.replayed (event, endpoint, delivery)
  select event, endpoint, id from fresh
)
select endpoint, id, state = 'held' as held from fresh)";

constexpr const char* count_sql = R"(
select (select count(*) from chosen) as taken,
       (select count(*) from chosen where intake <> 'cancelled') as made,
       place.*
from place)";

} // namespace

bool scans_deliveries(const replay_filter& of) {
  return of.bulk || of.which == replay_choice::failed
         || of.which == replay_choice::cancelled
         || of.which == replay_choice::succeeded;
}

replay_query::replay_query(const replay_order& order, int looks, int takes)
    : walks_deliveries_{scans_deliveries(order.of)} {
  if (walks_deliveries_)
    by_delivery(order, looks, takes);
  else
    by_event(order, looks, takes);
}

// In the order of the deliveries that there were: what did not succeed, and
// what ended at one endpoint, have indexes of their own. `offset 0` keeps a
// planner without statistics from repeating the lookups for every endpoint.
void replay_query::by_delivery(const replay_order& order, int looks,
                               int takes) {
  const auto& of = order.of;
  const auto outcome = replay_choices[static_cast<std::size_t>(of.which)];
  std::string looked;
  std::string chosen;
  if (of.which != replay_choice::any)
    looked += fmt::format(" and a.outcome = '{}'", outcome);
  if (of.which != replay_choice::succeeded && of.which != replay_choice::any) {
    looked += " and a.outcome <> 'succeeded'";
    if (order.at_once && of.tenant)
      looked += fmt::format(" and a.endpoint in (select id "
                            "from postrider.endpoint where tenant = {})",
                            bind(*of.tenant));
    if (order.at_once && of.error)
      looked += " and postrider.failure(a.status, a.error, a.reason) = "
                + bind(*of.error);
  }
  // A status that the endpoint accepts, such as 302, is no error.
  if (of.error && of.error != "internal")
    looked += " and a.outcome <> 'succeeded'";
  if (order.endpoints)
    looked += fmt::format(" and a.endpoint = ({}::int8[])[1]",
                          bind(*order.endpoints));
  if (of.tenant)
    chosen += " and e.tenant = " + bind(*of.tenant);
  if (of.type)
    chosen += fmt::format(
        " and string_to_array({}, ',') && postrider.patterns_of(v.type)",
        bind(*of.type));
  if (of.status_class)
    chosen += fmt::format(" and coalesce(l.status, 0) / 100 = {}",
                          *of.status_class / 100);
  if (of.error)
    chosen += " and postrider.failure(l.status, l.error, l.reason) = "
              + bind(*of.error);
  if (of.since) {
    const auto since = bind(*of.since);
    // An event is recorded as it is accepted, by another clock than its id.
    looked += fmt::format(" and a.at >= {} - interval '1 min'", since);
    chosen += fmt::format(" and l.event >= postrider.uuid_at({})", since);
  }
  if (of.until)
    chosen +=
        fmt::format(" and l.event < postrider.uuid_at({})", bind(*of.until));
  const auto after = bind(std::to_string(order.after_delivery)) + "::int8";
  const auto upto = bind(std::to_string(order.upto_delivery)) + "::int8";
  looked = fmt::format(
      "a.final and a.delivery > {} and a.delivery <= {} "
      "and a.at <= timestamptz 'epoch' + {}::int8 * interval '1 us' {}",
      after, upto, bind(std::to_string(order.created_at)), looked);
  constexpr const char* columns = "a.delivery, a.partition, a.endpoint, "
                                  "a.event, a.status, a.error, a.reason";
  std::string packed;
  if (of.which == replay_choice::succeeded || of.which == replay_choice::any)
    packed = "union all "
             + packs::leading(columns, "a",
                              fmt::format("{} and a.block between {} and {}",
                                          looked, packs::block_of(after),
                                          packs::block_of(upto)),
                              "block", std::to_string(looks));
  parts_ = fmt::format(
      R"(
with looked as materialized (
  select * from (
    (select {} from postrider.attempt a
     where {}
       and not exists (select from postrider.attempt n
                       where n.endpoint = a.endpoint and n.delivery = a.delivery
                         and n.final and n.number > a.number
                         /*citus: and n.partition = a.partition
                                  and n.at > a.at - interval '2 h' */
                         /*plain*/ and postrider.may_follow(a.delivery, a.at,
                                                            n.at) /*end*/)
     order by a.delivery limit {}) {}) as ended
  order by delivery limit {}
), chosen as materialized (
  select l.delivery as ordinal, l.event, l.endpoint, {}
  from looked l
  cross join lateral (select * from postrider.endpoint
                      where id = l.endpoint offset 0) e
  left join postrider.endpoint_health h on h.endpoint = e.id
  left join lateral (select * from postrider.event_summary(l.event) v
                     where v.erased_at is null
                       and (v.deliver_at > now()) is not true) v on true
  where not exists (select from postrider.delivery_by_id(l.partition, l.delivery))
    and not exists (select from postrider.replayed r
                    where r.event = l.event and r.endpoint = l.endpoint
                      and r.delivery > l.delivery) {}
  order by l.delivery limit {}
), place as (
  select '00000000-0000-0000-0000-000000000000'::uuid as after_event,
         case when c.n = {} then c.last else l.last end as after_delivery,
         c.n = {} or l.n = {} as more, null::uuid as filtered_event,
         null::int8[] as checked_endpoints, null::int8[] as rejected_endpoints
  from (select count(*) as n, coalesce(max(ordinal), 0) as last
        from chosen) c,
       (select count(*) as n, coalesce(max(delivery), 0) as last
        from looked) l
))",
      columns, looked, looks, packed, looks, made_of, chosen, takes, takes,
      takes, looks);
}

// In the order of the events, each with all its receivers at once: so many of
// them that `takes` is reached. Routes are looked up once for each type.
// `stop` is the first event that lacks some of its routes or filters' results.
void replay_query::by_event(const replay_order& order, int looks, int takes) {
  const auto& of = order.of;
  std::string looked;
  std::string wanted;
  std::string missing;
  if (of.event)
    looked += fmt::format(" and v.id = {}::uuid", bind(to_string(*of.event)));
  else
    looked += fmt::format(" and v.id < postrider.uuid_at(timestamptz 'epoch' "
                          "+ {}::int8 * interval '1 us')",
                          bind(std::to_string(order.created_at)));
  if (of.since)
    looked +=
        fmt::format(" and v.id >= postrider.uuid_at({})", bind(*of.since));
  if (of.until)
    looked += fmt::format(" and v.id < postrider.uuid_at({})", bind(*of.until));
  if (of.tenant)
    wanted += " and tenant = " + bind(*of.tenant);
  if (of.type)
    wanted += fmt::format(" and {} = any(postrider.patterns_of(names[1]))",
                          bind(*of.type));
  if (of.which == replay_choice::missing)
    missing = R"(
    and not exists (select from postrider.event_deliveries(
                      r.endpoint, v.id, v.first_delivery, v.last_delivery))
    and not exists (select from postrider.scheduled_delivery s
                    where s.endpoint = r.endpoint
                      and s.id + 0 between v.first_delivery
                                       and v.last_delivery
                      and s.event = v.id)
    and not exists (select from postrider.replayed p
                    where p.event = v.id and p.endpoint = r.endpoint))";
  const auto endpoints =
      order.endpoints ? bind(*order.endpoints) + "::int8[]" : std::string{};
  // Chosen for one event they get it, whatever they have subscribed to.
  const auto route =
      of.event && order.endpoints
          ? fmt::format(
              "select t.tenant, t.names, e.id as endpoint, true as wanted, "
              "null::jsonpath as predicate, null::uuid as unrouted "
              "from asked t "
              "join postrider.endpoint e "
              "on e.tenant = t.tenant and e.id = any({})",
              endpoints)
          : fmt::format(
              R"(
select tenant, names, endpoint, {} as wanted, predicate,
       case when number = (select n from most_routes) then first end as unrouted
from postrider.find_routes(array(select tenant from asked order by place),
                           array(select names[1] from asked order by place),
                           array(select names[2] from asked order by place),
                           array(select names[3] from asked order by place),
                           max_routes => (select n from most_routes)) f,
     -- The first column makes the planner expect 1,000 rows instead of 10, so
     -- that it hashes the joins below even without statistics.
     rows from (generate_subscripts(f.owners, 1), unnest(f.owners),
                unnest(f.endpoints), unnest(f.predicates))
       as r(number, place, endpoint, predicate)
     left join asked using (place))",
              order.endpoints ? "endpoint = any(" + endpoints + ")"
                              : "endpoint is not null");
  const auto resumed = fmt::format(
      "{}::uuid as event, {}::int8[] as checked, {}::int8[] as rejected",
      bind(order.filtered_event.value_or(to_string(uuid{}))),
      bind(order.checked_endpoints), bind(order.rejected_endpoints));
  parts_ = fmt::format(
      R"(
with looked as materialized (
  select v.id, {} as tenant, v.kind, v.ordering_key, v.expires_at,
         array[v.type, v.original_type, v.chosen_endpoints] as names,
         octet_length(v.payload) as size, v.first_delivery, v.last_delivery
  from postrider.event v
  where v.id > {}::uuid and v.erased_at is null
    and (v.deliver_at > now()) is not true {}
  order by v.id limit {}
), asked as materialized (
  select tenant, names, first, row_number() over (order by first) as place
  from (select tenant, names, min(id::text collate "C")::uuid as first
        from looked where true {} group by tenant, names) as kinds
), most_routes as materialized (
  -- Always enough for the first event.
  select {} + count(*)::int as n from postrider.endpoint
  where tenant = (select tenant from asked where place = 1)
    and deleted_at is null
), route as materialized ({}
), reach as materialized (
  select tenant, names, row_number() over () as number,
         count(*) filter (where wanted) as n,
         count(*) as subscribers,
         array_agg(endpoint) filter (where predicate is not null) as filtered,
         array_agg(predicate) filter (where predicate is not null) as predicates
  from route group by tenant, names having bool_or(wanted)
), filters as materialized (
  select number, filtered, predicates from reach where filtered is not null
), called as materialized (
  select l.id, l.kind, n, sum(n) over (order by l.id) as upto,
         subscribers, case when filtered is not null then number end as filters
  from looked l join reach using (tenant, names)
  where (l.id >= (select unrouted from route where unrouted is not null))
        is not true
), budget as materialized (
  -- The count makes the time start after the routing.
  select clock_timestamp() + interval '{}' as until, {}
  from (select count(*) from called) as routed
), applied as materialized (
  select c.id, c.kind, c.subscribers, c.filters is null as unfiltered,
         case when c.filters is not null and clock_timestamp() < b.until
              then (select postrider.continue_filters(
                             f.filtered, f.predicates, k.type, k.headers,
                             k.payload, k.kind, k.original_type,
                             case c.id when b.event then b.checked end,
                             case c.id when b.event then b.rejected end,
                             b.until)
                    from (select * from filters where number = c.filters
                          limit 1) f, postrider.event_by_id(c.id) k)
         end as result
  from called c, budget b where c.upto - c.n < {}
), stop as materialized (
  select id, (result).checked, (result).rejected from applied
  where not unfiltered and (result).finished is not true
  union all
  select unrouted, null, null from route where unrouted is not null
  union all
  (select id, null, null from called where upto - n >= {} order by id limit 1)
  order by id limit 1
), matched as materialized (
  select id, kind, subscribers, coalesce((result).rejected, '{{}}') as skipped
  from applied where (id >= (select id from stop)) is not true
), chosen as materialized (
  select row_number() over (order by v.id, r.endpoint) as ordinal,
         v.id as event, r.endpoint, {}
  from matched c
  join looked v on v.id = c.id
  join route r on r.tenant = v.tenant and r.names = v.names
  join postrider.endpoint e on e.id = r.endpoint
  left join postrider.endpoint_health h on h.endpoint = e.id
  where r.wanted and r.endpoint <> all (skipped)
    and (c.kind = 'event' or subscribers - cardinality(skipped) = 1) {}
), place as (
  select coalesce(l.last, '{}') as after_event, 0::int8 as after_delivery,
         s.id is not null or l.n = {} as more,
         case when s.checked is not null then s.id end as filtered_event,
         s.checked as checked_endpoints, s.rejected as rejected_endpoints
  from (select count(*) as n, (array_agg(id order by id desc))[1] as last
        from looked where (id >= (select id from stop)) is not true) l
  left join stop s on true
))",
      event_owner, bind(order.after_event), looked, looks, wanted,
      takes + spare_routes, route, order.at_once ? "2 s" : "250 ms", resumed,
      takes, takes, made_of, missing, order.after_event, looks);
}

std::string replay_query::bind(std::string value) {
  values_.push_back(std::move(value));
  return fmt::format("${}", values_.size());
}

std::string replay_query::bind(time_ms when) {
  return fmt::format("(timestamptz 'epoch' + {}::int8 * interval '1 ms')",
                     bind(std::to_string(when.time_since_epoch().count())));
}

pqxx::row replay_query::run(transaction& work, const std::string& rest) const {
  // Tables that were empty a moment ago must not be read as a whole. One of
  // the two is nothing but probes, the other joins what it has gathered.
  work.exec0("set local enable_seqscan = off");
  if (walks_deliveries_)
    walk_only(work);
  else
    work.exec0("set local search_path = postrider");
  return work.exec_params1(parts_ + rest,
                           pqxx::prepare::make_dynamic_params(values_));
}

replay_scan replay_query::find(transaction& work) const {
  const auto row = run(work, find_sql);
  replay_scan out;
  out.reached = row["more"].as<bool>()
                    ? replay_place{text_of(row["after_event"]),
                                   row["after_delivery"].as<std::int64_t>()}
                    : replay_place::end();
  out.filtered_event = optional_text_of(row["filtered_event"]);
  out.checked_endpoints = optional_text_of(row["checked_endpoints"]);
  out.rejected_endpoints = optional_text_of(row["rejected_endpoints"]);
  if (row["chosen"].is_null())
    return out;
  for (const auto& one : nlohmann::json::parse(row["chosen"].c_str())) {
    auto& found = out.found.emplace_back();
    if (walks_deliveries_)
      one.at("ordinal").get_to(found.place.delivery);
    else
      one.at("event").get_to(found.place.event);
    one.at("endpoint").get_to(found.endpoint);
    one.at("order_group").get_to(found.group);
    found.competes = one.at("intake") == "queued";
    out.rows.push_back(one.dump());
  }
  return out;
}

std::vector<replayed_delivery>
create_replayed(transaction& work, const replay_scan& scan,
                std::span<const std::size_t> which) {
  std::vector<replayed_delivery> out;
  if (which.empty())
    return out;
  std::string rows;
  for (const auto index : which)
    rows.append(rows.empty() ? "[" : ",").append(scan.rows.at(index));
  for (const auto& row : work.exec_params(make_sql, rows + "]"))
    out.push_back({row["endpoint"].as<std::int64_t>(),
                   row["id"].as<std::int64_t>(), row["held"].as<bool>()});
  return out;
}

pqxx::row replay_query::count(transaction& work) const {
  return run(work, count_sql);
}

} // namespace postrider::store
