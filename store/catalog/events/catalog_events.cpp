#include "core/event_key.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/endpoints/type_pattern.hpp"
#include "store/catalog/events/event_days.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/events/withheld.hpp"
#include "store/catalog/tenants/tenant_reuse.hpp"
#include "store/pg/header_json.hpp"
#include "store/queue/attempt_days.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

const std::string select_event = std::string{"select "} + event_owner + R"(
       as tenant, id, key, type, kind, content_type, headers, ordering_key,
       correlation_id, producer, schema_version,
       postrider.epoch_ms(occurred_at) as occurred_at,
       coalesce(expired_size, octet_length(payload)) as size, deliveries,
       expired_size is not null as expired, payload_lifetime,
       postrider.epoch_ms(erased_at) as erased_at,
       postrider.epoch_ms(deliver_at) as deliver_at,
       postrider.epoch_ms(expires_at) as expires_at,
       (deliver_at > now()) is true as early
from postrider.event v )";

// There is no index by tenant or type, which each event would pay for: a page
// is looked for among so many of the latest, and the next one goes on there.
constexpr int looked_at = 5'000;
// Until the page is full.
constexpr int most_looks = 20;

// `to_timestamp` is immutable, so the planner leaves out the other days.
const std::string list_sql = R"(
with looked as materialized (
  select id, tenant, type,
         case when $8::text is not null then headers end as headers
  from postrider.event
  where id < coalesce($1::uuid, 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    and id >= coalesce(
          postrider.uuid_at(to_timestamp($2::int8 / 1e3)),
          '00000000-0000-0000-0000-000000000000')
    and id < coalesce(
          postrider.uuid_at(to_timestamp($3::int8 / 1e3)),
          'ffffffff-ffff-ffff-ffff-ffffffffffff')
    /*event days: id */
  order by id desc limit $4
)
select array(select id from looked v
             where ($5::text is null or tenant = split_part($5, '~', 1) and )"
                             + std::string{event_owner} + " = $5) and "
                             + fits_type("type", "$6") + R"( is not false
               and ($8 is null or postrider.has_channel(headers, $8))
             order by id desc limit $7) as ids,
       (select count(*) from looked) as looked,
       (select id from looked order by id limit 1) as last)";

// By the range of ids that an event's deliveries lie in, and the new ids of
// those that were scheduled; each has ended once at least.
const std::string ended_sql = fmt::format(
    R"(
with v as materialized (
  select id, first_delivery, last_delivery, deliveries from postrider.event
  where id = any($1::uuid[])
), wanted as materialized (
  select id as event, first_delivery as first, last_delivery as last from v
  union all
  select event, delivery, delivery from postrider.replayed
  where event = any($1::uuid[]) and scheduled_as + 0 is not null
), ended as materialized (
  select w.event, a.delivery from wanted w
  cross join lateral (
    select delivery from postrider.attempt
    where delivery between w.first and w.last and event = w.event and final
      /*days: at */
    /*plain*/ offset 0 /*end*/) a
  union
  select w.event, p.delivery from wanted w
  cross join lateral (
    select delivery from postrider.packed_attempt
    where block between {}{}{} and w.event = any(events)
      and delivery between w.first and w.last and event = w.event /*days: at */
    /*plain*/ offset 0 /*end*/) p
)
select id from (select id, deliveries from v
                union all select event, null from ended) counted
group by id having count(*) - 1 >= max(deliveries))",
    packs::block_of("w.first"), " and ", packs::block_of("w.last"));

event_row read_event(catalog& db, const pqxx::row& row) {
  event_row out;
  out.id = id_of(row["id"]);
  out.tenant = text_of(row["tenant"]);
  out.key = text_of(row["key"]);
  out.type = text_of(row["type"]);
  out.kind = text_of(row["kind"]) == "command" ? event_kind::command
                                               : event_kind::event;
  out.content_type = text_of(row["content_type"]);
  if (!row["headers"].is_null()
      && !(withholds_scheduled(db) && row["early"].as<bool>()))
    out.headers = parse_headers(row["headers"].c_str());
  out.ordering_key = text_of(row["ordering_key"]);
  out.correlation_id = text_of(row["correlation_id"]);
  out.producer = text_of(row["producer"]);
  out.schema_version = text_of(row["schema_version"]);
  out.occurred_at = optional_time_of(row["occurred_at"]);
  out.accepted_at = postrider::time_of(out.id);
  out.size = row["size"].as<std::int64_t>();
  out.deliveries = row["deliveries"].as<int>();
  out.erased_at = optional_time_of(row["erased_at"]);
  out.expired = row["expired"].as<bool>();
  out.own_lifetime = optional_seconds_of(row["payload_lifetime"]);
  out.deliver_at = optional_time_of(row["deliver_at"]);
  out.expires_at = optional_time_of(row["expires_at"]);
  return out;
}

/// The newest first. `ids` is an array literal.
pqxx::result select_events(transaction& work, const std::string& ids) {
  // The planner would not leave out any day.
  if (ids == "{}")
    return {};
  return work.exec_params(
      select_event + "where id = any($1::uuid[]) order by id desc", ids);
}

std::optional<event_row> find_event(catalog& db, transaction& work,
                                    const std::string& id) {
  const auto rows = work.exec_params(select_event + "where id = $1::uuid", id);
  if (rows.empty())
    return std::nullopt;
  return read_event(db, rows[0]);
}

} // namespace

bool withholds_scheduled(catalog& db) {
  return db.state().by.portal_link.has_value();
}

bool is_withheld(catalog& db, const event_row& event) {
  if (!event.deliver_at || !withholds_scheduled(db))
    return false;
  return db.state().link.run([&](transaction& work) {
    return !work.exec_params("select 1 from postrider.event "
                             "where id = $1::uuid and deliver_at > now()",
                             to_string(event.id))
                .empty();
  });
}

std::optional<event_row> find_event(catalog& db, const uuid& id) {
  return db.state().link.run(
      [&](transaction& work) { return find_event(db, work, to_string(id)); });
}

std::optional<event_row> find_event_by_key(catalog& db,
                                           const std::string& tenant,
                                           const std::string& key) {
  return db.state().link.run(
      [&](transaction& work) -> std::optional<event_row> {
        const auto rows = work.exec_params(
            "select event from postrider.event_key "
            "where tenant = $1 and key in ($2, $3) order by key = $2 desc",
            tenant, key_of_id(key), key);
        if (rows.empty())
          return std::nullopt;
        auto found = find_event(db, work, text_of(rows[0][0]));
        return found && found->tenant == tenant ? found : std::nullopt;
      });
}

std::optional<payload_row> find_payload(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work)
                                 -> std::optional<payload_row> {
    const auto rows =
        work.exec_params("select payload, content_type from postrider.event "
                         "where id = $1::uuid and erased_at is null "
                         "and ($2::boolean and deliver_at > now()) is not true",
                         to_string(id), withholds_scheduled(db));
    if (rows.empty())
      return std::nullopt;
    return payload_row{pqxx::binarystring{rows[0][0]}.str(),
                       text_of(rows[0][1])};
  });
}

event_page list_events(catalog& db, const event_filter& filter,
                       const std::optional<uuid>& before, int limit) {
  const auto most = bounded_limit(limit);
  const auto look =
      filter.tenant || filter.type || filter.channel ? looked_at : most + 1;
  return db.state().link.run([&](transaction& work) {
    event_page out;
    out.next = before;
    auto windows = event_windows(work, filter, before);
    for (int looks = 0; looks < most_looks;) {
      const auto found = work.exec_params1(
          windows.days().narrow_events(list_sql),
          out.next ? std::optional{to_string(*out.next)} : std::nullopt,
          number_of(filter.since), number_of(filter.until), look, filter.tenant,
          filter.type, most + 1 - std::ssize(out.rows), filter.channel);
      for (const auto& row : select_events(work, text_of(found["ids"]))) {
        if (std::ssize(out.rows) == most) {
          out.next = out.rows.back().id;
          return out;
        }
        out.rows.push_back(read_event(db, row));
      }
      if (found["looked"].as<int>() == look) {
        out.next = id_of(found["last"]);
        ++looks;
      } else if (!windows.advance()) {
        return event_page{std::move(out.rows), std::nullopt};
      }
    }
    return out;
  });
}

std::vector<event_row> list_events(catalog& db, const std::vector<uuid>& ids) {
  std::vector<std::string> wanted;
  for (const auto& id : ids)
    wanted.push_back(to_string(id));
  const auto rows = db.state().link.run([&](transaction& work) {
    return select_events(work, text_array(wanted));
  });
  std::vector<event_row> out;
  for (const auto& row : rows)
    out.push_back(read_event(db, row));
  return out;
}

std::vector<uuid> ended_events(catalog& db, const std::vector<uuid>& of) {
  std::vector<std::string> ids;
  for (const auto& id : of)
    ids.push_back(to_string(id));
  const auto rows = db.state().link.run([&](transaction& work) {
    work.exec0("set local enable_seqscan = off");
    walk_only(work);
    return work.exec_params(attempt_days::of_events(work, of).narrow(ended_sql),
                            text_array(ids));
  });
  std::vector<uuid> out;
  for (const auto& row : rows)
    out.push_back(id_of(row[0]));
  return out;
}

} // namespace postrider::store
