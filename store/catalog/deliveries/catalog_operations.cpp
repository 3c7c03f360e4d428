#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/deliveries/operation_start.hpp"
#include "store/catalog/deliveries/replay_pacing.hpp"
#include "store/catalog/deliveries/replay_query.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/fresh_id.hpp"
#include "store/error.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

// A count is worth a second or so, not more.
constexpr int counted_at_most = 200'000;
// Each row costs round trips to the workers.
constexpr int counted_on_citus = 2'000;

constexpr const char* now_sql = R"(
select (extract(epoch from now()) * 1000000)::int8 as now,
       coalesce(pg_sequence_last_value('postrider.delivery_id'), 0) as last)";

// Those that are made at the same time are counted one after the other.
constexpr const char* running_sql = R"(
select count(*) as n, count(*) filter (where tenant = $1) as of_tenant
from postrider.operation where state = 'running')";
constexpr const char* replay_turn_sql =
    "select pg_advisory_xact_lock(7305452005)";

constexpr const char* create_sql = R"(
insert into postrider.operation (
  public_id, kind, tenant, which, endpoints, event, type, error, since, until,
  rate, upto_delivery, total, status_class, next_at, due_at)
values ($1::uuid, case when $13::bool then 'bulk_replay' else 'replay' end,
        $2, $3, $4::int8[], $5::uuid, $6, $7,
        timestamptz 'epoch' + $8::int8 * interval '1 ms',
        timestamptz 'epoch' + $9::int8 * interval '1 ms', $10::float8,
        $11::int8, $12::int8, $14::int2,
        -- Older nodes must not take a bulk replay; see below.
        case when $13::bool then 'infinity' else now() end,
        case when $13::bool then now() end))";

constexpr const char* erasure_sql = R"(
insert into postrider.operation (
  public_id, kind, tenant, which, rate, upto_delivery, next_at, due_at)
values ($1::uuid, 'erase', $2, 'any', 200, 0, 'infinity', now()))";

// As far as a call has come by itself. By `next_at` it is never due: nodes that
// would take it for a replay look there.
constexpr const char* go_on_sql = R"(
insert into postrider.operation (
  public_id, kind, tenant, which, endpoints, since, until, rate, created_at,
  after_delivery, upto_delivery, done, skipped, state, ended_at, next_at,
  due_at)
select $1::uuid, 'retry', e.tenant, 'failed', array[e.id],
       timestamptz 'epoch' + $3::int8 * interval '1 ms',
       timestamptz 'epoch' + $4::int8 * interval '1 ms', $5::float8,
       timestamptz 'epoch' + $6::int8 * interval '1 us', $7::int8, $7::int8,
       $8::int8, $9::int8, case when $10::bool then 'running' else 'done' end,
       case when not $10::bool then now() end, 'infinity', now()
from postrider.endpoint e where e.public_id = $2::uuid)";
// As many a second as a replay makes without a word about it.
constexpr double recovery_rate = 500;

constexpr const char* select_sql = R"(
select o.id as key, o.public_id, o.kind, o.state, o.tenant, o.which, o.event,
       o.type, o.error, o.rate, o.total, o.done, o.skipped,
       (select string_agg(e.public_id::text, ' ' order by e.id)
        from postrider.endpoint e where e.id = any(o.endpoints)) as endpoints,
       postrider.epoch_ms(o.since) as since,
       postrider.epoch_ms(o.until) as until,
       postrider.epoch_ms(o.created_at) as created_at,
       postrider.epoch_ms(o.ended_at) as ended_at
from postrider.operation o )";

replay_choice choice_of(std::string_view text) {
  for (std::size_t i = 0; i < replay_choices.size(); ++i)
    if (replay_choices[i] == text)
      return static_cast<replay_choice>(i);
  throw error{error::kind::defect,
              "the database returned an unknown enum value"};
}

operation_row read_operation(const pqxx::row& row) {
  operation_row out;
  out.id = id_of(row["public_id"]);
  out.kind = text_of(row["kind"]);
  out.state = text_of(row["state"]);
  out.of.which = choice_of(row["which"].c_str());
  out.of.tenant = optional_text_of(row["tenant"]);
  const auto endpoints = text_of(row["endpoints"]);
  for (std::size_t at = 0; at < endpoints.size(); at += 37)
    out.of.endpoints.push_back(
        parse_uuid(std::string_view{endpoints}.substr(at, 36)).value());
  if (!row["event"].is_null())
    out.of.event = id_of(row["event"]);
  out.of.type = optional_text_of(row["type"]);
  out.of.error = optional_text_of(row["error"]);
  out.of.since = optional_time_of(row["since"]);
  out.of.until = optional_time_of(row["until"]);
  out.rate = row["rate"].as<double>();
  if (!row["total"].is_null())
    out.total = row["total"].as<std::int64_t>();
  out.done = row["done"].as<std::int64_t>();
  out.skipped = row["skipped"].as<std::int64_t>();
  out.created_at = time_of(row["created_at"]);
  out.ended_at = optional_time_of(row["ended_at"]);
  return out;
}

/// The keys of the endpoints, if each is there and of that tenant.
std::optional<std::string> keys_of(transaction& work,
                                   const replay_filter& filter) {
  std::vector<std::string> ids;
  for (const auto& id : filter.endpoints)
    ids.push_back(to_string(id));
  const auto row = work.exec_params1(
      "select count(*) as n, array_agg(id) as keys from postrider.endpoint "
      "where public_id = any($1::uuid[]) and deleted_at is null "
      "and (tenant = $2) is not false",
      text_array(ids), filter.tenant);
  if (row["n"].as<std::size_t>() != ids.size())
    return std::nullopt;
  return text_of(row["keys"]);
}

/// As it stands now; nothing when an endpoint is not there.
std::optional<replay_order> order_of(transaction& work,
                                     const replay_filter& filter) {
  replay_order out;
  out.of = filter;
  if (!filter.endpoints.empty()) {
    out.endpoints = keys_of(work, filter);
    if (!out.endpoints)
      return std::nullopt;
  }
  const auto now = work.exec1(now_sql);
  out.created_at = now["now"].as<std::int64_t>();
  out.upto_delivery = now["last"].as<std::int64_t>();
  return out;
}

replay_count count_of(transaction& work, replay_order order) {
  order.at_once = true;
  const int most = work.distributed() ? counted_on_citus : counted_at_most;
  const auto row = replay_query{order, most, most}.count(work);
  return {row["made"].as<std::int64_t>(), !row["more"].as<bool>()};
}

bool is_crowded(transaction& work, const std::optional<std::string>& tenant) {
  const auto running = work.exec_params1(running_sql, tenant);
  return running["n"].as<int>() >= operation_row::most
         || running["of_tenant"].as<int>() >= operation_row::most_of_tenant;
}

} // namespace

void lock_operation_starts(transaction& work) {
  work.exec(replay_turn_sql);
}

void refuse_crowd(transaction& work, const std::optional<std::string>& tenant) {
  lock_operation_starts(work);
  if (is_crowded(work, tenant))
    throw error{error::kind::conflict, "too many operations are running"};
}

std::optional<operation_row> find_operation(transaction& work, const uuid& id) {
  const auto rows = work.exec_params(
      std::string{select_sql} + "where o.public_id = $1::uuid", to_string(id));
  if (rows.empty())
    return std::nullopt;
  return read_operation(rows[0]);
}

std::optional<replay_count> count_replay(catalog& db,
                                         const replay_filter& filter) {
  return db.state().link.run(
      [&](transaction& work) -> std::optional<replay_count> {
        const auto order = order_of(work, filter);
        if (!order)
          return std::nullopt;
        return count_of(work, *order);
      });
}

std::optional<operation_row>
start_replay(catalog& db, const replay_filter& filter, double rate) {
  return db.state().link.run([&](transaction& work)
                                 -> std::optional<operation_row> {
    const auto order = order_of(work, filter);
    if (!order)
      return std::nullopt;
    const auto found = count_of(work, *order);
    refuse_crowd(work, filter.tenant);
    const auto id = fresh_id();
    std::optional<std::string> event;
    if (filter.event)
      event = to_string(*filter.event);
    work.exec_params0(
        create_sql, to_string(id), filter.tenant,
        std::string{replay_choices[static_cast<std::size_t>(filter.which)]},
        order->endpoints, event, filter.type, filter.error,
        number_of(filter.since), number_of(filter.until), rate,
        order->upto_delivery,
        found.whole ? std::optional{found.count} : std::nullopt, filter.bulk,
        filter.status_class);
    note(work, db.state().by, "replay.created", operation_public_id(id),
         filter.tenant.value_or(""), {});
    return find_operation(work, id);
  });
}

std::optional<operation_row> start_recovery(catalog& db,
                                            const dead_letter_filter& filter) {
  const auto to = find_endpoint(db, filter.endpoint.value());
  if (!to)
    return std::nullopt;
  const auto begun = all_dead_letters(db);
  const bool paced = db.state().link.run([&](transaction& work) {
    return paces_replays(work, to->id) && !is_crowded(work, to->tenant);
  });
  const auto first = treat_dead_letters(
      db, dead_letter_action::retry, filter, begun,
      paced ? replay_pace::least_window : dead_letters_at_once);
  return db.state().link.run([&](transaction& work) {
    const auto id = fresh_id();
    if (first.next) {
      refuse_crowd(work, to->tenant);
      note(work, db.state().by, "recovery.created", operation_public_id(id),
           to->tenant, {});
    }
    work.exec_params0(go_on_sql, to_string(id), to_string(to->id),
                      number_of(filter.since), number_of(filter.until),
                      recovery_rate, begun.moment,
                      first.next.value_or(begun).delivery, first.done,
                      first.skipped, first.next.has_value());
    return find_operation(work, id);
  });
}

std::optional<operation_row> start_erasure(catalog& db,
                                           const std::string& tenant) {
  return db.state().link.run([&](transaction& work) {
    refuse_crowd(work, tenant);
    const auto id = fresh_id();
    work.exec_params0(erasure_sql, to_string(id), tenant);
    note(work, db.state().by, "erasure.created", operation_public_id(id),
         tenant, {});
    return find_operation(work, id);
  });
}

std::optional<operation_row> find_operation(catalog& db, const uuid& id) {
  return db.state().link.run(
      [&](transaction& work) { return find_operation(work, id); });
}

operation_page list_operations(catalog& db,
                               const std::optional<std::string>& tenant,
                               const page& where,
                               const std::optional<std::string>& state,
                               bool oldest_first) {
  const auto most = bounded_limit(where);
  const auto rows = db.state().link.run([&](transaction& work) {
    walk_only(work);
    return work.exec_params(
        std::string{select_sql}
            + "where ($1::text is null or o.tenant = $1::text) "
              "and ($4::text is null or o.state = $4::text) "
            + (oldest_first ? "and o.id > $2::int8 order by o.id"
                            : "and ($2::int8 = 0 or o.id < $2::int8) "
                              "order by o.id desc")
            + " limit $3::int4",
        tenant, where.before, most + 1, state);
  });
  operation_page out;
  for (const auto& row : rows) {
    if (std::ssize(out.rows) == most)
      return out;
    out.rows.push_back(read_operation(row));
    out.next = row["key"].as<std::int64_t>();
  }
  out.next = 0;
  return out;
}

cancel_operation_answer cancel_operation(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work) {
    // A step that is under way is waited for.
    const auto rows =
        work.exec_params("select state, tenant from postrider.operation where "
                         "public_id = $1::uuid "
                         "for update",
                         to_string(id));
    if (rows.empty())
      return cancel_operation_answer::not_found;
    const auto state = text_of(rows[0][0]);
    if (state == "cancelled")
      return cancel_operation_answer::cancelled;
    if (state != "running")
      return cancel_operation_answer::ended;
    work.exec_params0("update postrider.operation set state = 'cancelled', "
                      "ended_at = now() where public_id = $1::uuid",
                      to_string(id));
    note(work, db.state().by, "operation.cancelled", operation_public_id(id),
         text_of(rows[0]["tenant"]), {});
    return cancel_operation_answer::cancelled;
  });
}

} // namespace postrider::store
