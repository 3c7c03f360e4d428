#include "store/catalog/endpoints/endpoint_ordering.hpp"

#include "core/destination.hpp"
#include "core/filter/filter.hpp"
#include "core/names.hpp"
#include "core/retry/retry.hpp"
#include "store/catalog/endpoints/order_group_conflict.hpp"
#include "store/catalog/older_node.hpp"
#include "store/pg/member_json.hpp"

#include <fmt/core.h>

#include <pqxx/result>

namespace postrider::store {

namespace {

// Two endpoints that create the same group take turns. The lock is the one that
// every endpoint change takes anyway.
constexpr const char* group_lock_sql =
    "select pg_advisory_xact_lock(7305452001)";

constexpr const char* group_sql = R"(
select min(m.group_id) as id, min(m.partition) as partition,
       count(*) as members, min(m.partition) <> min(e.partition) as moves
from postrider.endpoint e
join postrider.endpoint m
  on m.tenant = e.tenant and m.order_group = $2 and m.deleted_at is null
where e.id = $1::int8)";

// Queued deliveries are held and released again, so that the new partition's
// owner reads them in order. It waits until the old owner has learned of the
// move and its requests have ended, which can be for held rows too. That node's
// lease is longer than its http.timeout. Locked rows have an outcome being
// recorded. An idle endpoint is released too, since an open transaction may
// still commit deliveries to the old partition; one just created has none.
constexpr const char* hand_over_sql = R"(
with sendable as materialized (
  select 1 from postrider.delivery
  where endpoint = $1::int8
    and (due_at is null or due_at = 'infinity'
         or due_at <= now() + interval '2 s')
  limit 1
), queued as materialized (
  select partition, id from postrider.delivery
  where endpoint = $1::int8 and due_at is null
  limit $2::int4 /*plain*/ for no key update skip locked /*end*/
), held as (
  update postrider.delivery d set state = 'held', due_at = 'infinity'
  from queued q where d.partition = q.partition and d.id = q.id
    and d.due_at is null
), handover as (
  select e.id, e.partition,
         case when (p.owner is not null and p.expires_at > now()
                    or postrider.is_reserved(p.id, e.id, e.group_id))
                   and exists (select from sendable)
              then coalesce(h.paused_at, now()) + interval '2 s'
                   + coalesce(e.timeout_ms * interval '1 ms',
                              least(n.lease_ms, 60000) * interval '1 ms')
         end as until
  from postrider.endpoint e join postrider.partition p on p.id = e.partition
  left join postrider.node n on n.id = p.owner
  left join postrider.endpoint_health h on h.endpoint = e.id
  where e.id = $1::int8 and e.created_at <> now()
), released as (
  insert into postrider.endpoint_health as h (
    endpoint, partition, releasing, not_before, handover_until, revision)
  select id, partition, true, until, until,
         nextval('postrider.endpoint_health_revision')
  from handover
  on conflict (endpoint) do update
    set releasing = h.releasing or h.state = 'healthy' and not h.paused,
        not_before = greatest(h.not_before, excluded.not_before),
        handover_until = greatest(h.handover_until, excluded.handover_until),
        revision = excluded.revision
)
select count(*) from queued)";
constexpr int max_handed_over = 100'000;

// Group ids are negative, so that they never equal an endpoint's id.
constexpr const char* join_sql = R"(
with health as (
  update postrider.endpoint_health set partition = $3::int2
  where endpoint = $1::int8 and partition <> $3::int2)
update postrider.endpoint
set group_id = coalesce($2::int8, -nextval('postrider.endpoint_version')),
    partition = coalesce($3::int2, partition)
where id = $1::int8)";

// Nodes look for deliveries in a former partition only if an endpoint has a
// group id, so one that has ever been in a group keeps a group of its own.
constexpr const char* leave_sql = R"(
update postrider.endpoint set group_id = -nextval('postrider.endpoint_version')
where id = $1::int8)";

// A delivery that was numbered after a late commit has a position beyond its
// id. This gives the last such delivery of each of the endpoint's streams.
constexpr const char* displaced_sql = R"(
select coalesce(e.group_id, e.id) as scope,
       array_agg(d.partition) as partitions, array_agg(d.id) as ids,
       array_agg(d.stream) as streams, array_agg(d.stream_order) as positions
from (select distinct on (stream) partition, id, stream, stream_order
      from postrider.delivery
      where endpoint = $1::int8 and stream_order is not null
      order by stream, stream_order desc offset 0) d
join postrider.endpoint e on e.id = $1::int8
group by 1)";

// For deliveries that have their numbers, this only creates the counters.
constexpr const char* number_sql = R"(
select from postrider.number_deliveries(
  $1::int2[], $2::int8[], array_fill($3::int8, array[cardinality($2::int8[])]),
  $4::int8[]))";

constexpr const char* raise_counters_sql = R"(
update postrider.stream_counter c
set stream_order = greatest(c.stream_order, d.stream_order)
from unnest($2::int8[], $3::int8[]) as d(stream, stream_order)
where c.scope = $1::int8 and c.stream = d.stream)";

// Those without a number whose position precedes a displaced delivery's.
constexpr const char* passed_sql = R"(
select array_agg(d.partition) as partitions, array_agg(d.id) as ids,
       array_agg(d.stream) as streams
from postrider.delivery d
join unnest($2::int8[], $3::int8[]) as last(stream, stream_order)
  on d.stream = last.stream
 and postrider.stream_position(null, d.id) < last.stream_order
where d.endpoint = $1::int8 and d.sequence is null
having count(*) > 0)";

/// The endpoint's other deliveries have to follow the displaced ones. If nodes
/// will not number them any more, that is done here.
void carry_stream_positions(transaction& work, std::int64_t endpoint,
                            bool stops_numbering) {
  for (const auto& row : work.exec_params(displaced_sql, endpoint)) {
    const char* scope = row["scope"].c_str();
    const char* streams = row["streams"].c_str();
    const char* positions = row["positions"].c_str();
    const auto number = [&](const pqxx::row& these) {
      work.exec_params(number_sql, these["partitions"].c_str(),
                       these["ids"].c_str(), scope, these["streams"].c_str());
    };
    number(row);
    work.exec_params0(raise_counters_sql, scope, streams, positions);
    if (stops_numbering)
      for (const auto& passed :
           work.exec_params(passed_sql, endpoint, streams, positions))
        number(passed);
  }
}

/// The first field that needs the current release; empty if there is none.
std::string newer_field(const endpoint_fields& to) {
  const auto key = to.ordering_key.value_or("");
  if (to.ordering == "strict")
    return "strict ordering";
  if (key.find(':') != std::string::npos)
    return "ordering_key " + key;
  if (!to.order_group.value_or("").empty())
    return "order_group";
  if (to.commit_order.value_or(false))
    return "commit_order";
  if (to.stream_sequence.value_or(false))
    return "stream_sequence";
  if (!to.health_rules.value_or("").empty())
    return "health_policy: a named policy";
  if (to.format.value_or("raw") != "raw")
    return "format";
  return to.profile.value_or("").empty() ? "" : "profile";
}

/// The label of a setting that needs the feature `system_profiles`, if any.
std::string system_profile_setting(const endpoint_fields& to) {
  if (const auto retry = parse_retry_policy(to.retry.value_or("default"));
      retry && (retry->unlimited || !retry->by_class.empty()))
    return "retry with attempts=unlimited or on=";
  if (to.format == "envelope-typed")
    return "the format envelope-typed";
  const auto target = parse_members(to.target.value_or(""));
  if (target.contains("unroutable") || target.contains("exchange_type"))
    return "target with unroutable or exchange_type";
  const auto parsed = parse_destination(to.url.value_or(""));
  if (const auto* where = std::get_if<destination_url>(&parsed);
      where && where->kind == target_kind::rabbitmq
      && where->servers.front().target.find('/', 2) != std::string::npos)
    return "a URL with an exchange";
  return {};
}

/// The label of a setting that needs the feature `integrations`, if any.
std::string integration_setting(const endpoint_fields& to) {
  if (const auto pattern = filter::compile(to.filter.value_or(""));
      pattern && !pattern->newer_syntax.empty())
    return std::string{pattern->newer_syntax};
  const auto auth = to.auth.value_or(auth_members{});
  if (member_or(auth, "type") == "grant")
    return "auth of type grant";
  if (kind_of_url(to.url.value_or("")) == target_kind::kafka && !auth.empty()
      && member_or(auth, "type") != "basic")
    return "OAUTHBEARER";
  if (is_partial_basic(auth))
    return "basic auth without a user name or password";
  return {};
}

/// The most recent feature in use: its label in errors, and its name.
std::pair<std::string, const char*> newest_feature(const endpoint_fields& to) {
  if (!to.success_statuses.value_or("").empty())
    return {"success_statuses", "receiver_settings"};
  if (!to.ca_certificate.value_or("").empty())
    return {"ca_certificate", "receiver_settings"};
  if (auto label = integration_setting(to); !label.empty())
    return {std::move(label), "integrations"};
  if (auto label = system_profile_setting(to); !label.empty())
    return {std::move(label), "system_profiles"};
  if (!to.request_template.value_or("").empty())
    return {"template", "templates"};
  if (to.method.value_or("POST") != "POST")
    return {"method", "templates"};
  if (!to.filter.value_or("").empty())
    return {"filter", "filters"};
  if (!to.batch.value_or("").empty())
    return {"batch", "batches"};
  if (kind_of_url(to.url.value_or("")) != target_kind::http)
    return {"a broker URL", "broker_targets"};
  return {newer_field(to), "ordering_and_formats"};
}

void join_order_group(transaction& work, std::int64_t endpoint,
                      const std::string& name) {
  work.exec(group_lock_sql);
  const auto group = work.exec_params1(group_sql, endpoint, name);
  if (group["members"].as<int>() >= max_group_members)
    throw order_group_conflict{
        fmt::format("`{}` already has {} endpoints", name, max_group_members)};
  if (group["moves"].as<bool>(false)
      && work.exec_params1(hand_over_sql, endpoint, max_handed_over + 1)[0]
                 .as<int>()
             > max_handed_over)
    throw order_group_conflict{
        fmt::format("the endpoint has over {} queued deliveries; pause it, set "
                    "the group, then resume it",
                    max_handed_over)};
  const auto text = [&](const char* column) {
    return group[column].is_null() ? nullptr : group[column].c_str();
  };
  work.exec_params0(join_sql, endpoint, text("id"), text("partition"));
}

} // namespace

void require_capable_nodes(transaction& work, const endpoint_fields& fields) {
  require_id_support(work, fields.uid.value_or(""));
  if (fields.types)
    if (const auto type =
            std::ranges::find_if_not(*fields.types, is_plain_type);
        type != fields.types->end())
      require_type_support(work, *type);
  const auto [label, feature] = newest_feature(fields);
  if (!label.empty())
    require_feature(work, feature, label);
}

void change_ordering(transaction& work, std::int64_t endpoint,
                     const endpoint_fields& fields) {
  const bool turns_numbers_off = !fields.stream_sequence.value_or(true);
  if (!fields.ordering && !fields.gap_timeout && !fields.order_group
      && !turns_numbers_off)
    return;
  const auto was = work.exec_params1(
      "select ordering, gap_timeout_ms, coalesce(order_group, ''), "
      "stream_sequence from postrider.endpoint where id = $1::int8",
      endpoint);
  const bool regrouped =
      fields.order_group && *fields.order_group != was[2].c_str();
  if (was[0].as<std::string>() == "strict"
      && (regrouped || fields.ordering.value_or("strict") != "strict"
          || (fields.gap_timeout
              && fields.gap_timeout->count() != was[1].as<std::int64_t>())))
    work.exec_params("select postrider.wake_streams($1::int8)", endpoint);
  const bool carries = was[3].as<bool>() && (regrouped || turns_numbers_off);
  if (carries) // stops `number_in_order` until the commit
    work.exec_params("select pg_advisory_xact_lock(7305453, "
                     "postrider.ordering_lock_key($1::int8))",
                     endpoint);
  if (regrouped && fields.order_group->empty())
    work.exec_params0(leave_sql, endpoint);
  else if (regrouped)
    join_order_group(work, endpoint, *fields.order_group);
  if (carries)
    carry_stream_positions(work, endpoint, turns_numbers_off);
}

} // namespace postrider::store
