#include "store/catalog/deliveries/delivery_query.hpp"

#include "core/retry/outcome.hpp"
#include "store/catalog/deliveries/scheduled.hpp"
#include "store/error.hpp"
#include "store/pg/dialect.hpp"
#include "store/queue/packs.hpp"

#include <fmt/core.h>

#include <utility>

namespace postrider::store {

namespace {

bool is_open(delivery_state state) {
  return state == delivery_state::queued || state == delivery_state::retrying
         || state == delivery_state::held;
}

// Where to look, as `s`: (partition, endpoint) of the endpoints in question,
// so that both hot indexes and the one on final attempts are walked from
// their newest end and left at the limit.
std::string by_endpoints(const std::string& condition) {
  return fmt::format("(select partition, id as endpoint "
                     "from postrider.endpoint where {}) s",
                     condition);
}

// Under an old snapshot, `partition` keeps every version of the leases.
constexpr const char* every_partition =
    "(select /*plain*/ generate_series(0, 255)::int2 as partition /*end*/ "
    "/*citus: id as partition from postrider.partition */) s";

// What is held waits for an endpoint that is or was not healthy, and has an
// index by endpoint.
constexpr const char* every_unwell =
    "(select h.partition, h.endpoint as endpoint "
    "from postrider.endpoint_health h) s";

// A blocked delivery is stored as `retrying`, even before its first attempt.
const std::string shown_state =
    "case when d.state = 'retrying' and d.attempts = 0 "
    "and d.blocked_at is not null then 'queued' else d.state end";

constexpr const char* ended_columns =
    "d.delivery as id, d.partition, d.event, d.endpoint, d.outcome as state, "
    "d.reason, d.number + d.sent::int as attempts, "
    "null::timestamptz as due_at, d.at as ended_at, d.status, d.error";

/// Where to look by id: a condition for any id column, and the one that leads
/// to the packs with those ids.
struct id_range {
  std::string ids;
  std::string packs;
};

/// An event's first deliveries lie in a range. Those that were made of it later
/// are listed.
std::vector<id_range> ranges_of(const std::string& event) {
  const auto of = " from postrider.event where id = " + event + " limit 1)";
  const auto first = "(select first_delivery" + of;
  const auto last = "(select last_delivery" + of;
  const auto later = [&](const std::string& column) {
    return fmt::format(
        " = any(array(select {} from postrider.replayed where event = {}))",
        column, event);
  };
  const auto same = " and d.event = " + event;
  const auto in_pack = " and " + event + " = any(d.events) and d.block";
  return {
      {fmt::format(" between {} and {}{}", first, last, same),
       fmt::format("{} between {} and {}", in_pack, packs::block_of(first),
                   packs::block_of(last))},
      {later("delivery") + same, in_pack + later(packs::block_of("delivery"))}};
}

/// Only first attempts that succeeded are packed.
bool may_be_packed(const delivery_filter& filter) {
  return filter.state.value_or(delivery_state::succeeded)
             == delivery_state::succeeded
         && !filter.error && !filter.dead.error && !filter.dead.reason
         && filter.attempts.value_or(0) <= 1 && !filter.status_is_failure;
}

bool names_endpoints(const std::string& scope) {
  return scope.find(" as endpoint ") != std::string::npos;
}

/// What comes before a walk of distributed rows, called `d`, and the condition
/// that ties them to the scope.
std::pair<std::string, std::string> walk_of(const std::string& scope) {
  if (scope.empty())
    return {"", "true"};
  const bool by_endpoint = names_endpoints(scope);
  return {
      (by_endpoint ? citus::per_endpoint(scope, "s")
                   : citus::per_partition(scope, "s"))
          + " cross join lateral",
      (by_endpoint ? "d.endpoint = s.endpoint" : "d.partition = s.partition")
          + citus::at_home("d", "s")};
}

// As the index has it that is walked: by endpoint it is on `id + 0`.
std::string open_key(const std::string& scope) {
  return names_endpoints(scope) ? "d.id + 0" : "d.id";
}

/// The floor of the partition of `alias`, below which only retrying and held
/// rows are open. Retries have no index by id, so it is 0 if they are too many
/// to sort.
std::string floor_of(std::string_view alias) {
  return fmt::format(R"(coalesce((
    select case when ids is null then null when (
      select count(*) < 10000 from (select from postrider.delivery
                                    where due_at < 'infinity' limit 10000) n)
    then ids end from postrider.current_floor())[{}.partition + 1], 0))",
                     alias);
}

constexpr const char* while_floor = " and (select postrider.has_floor())";

/// A condition for the retries that are below the floor. `scope` has endpoints
/// or is empty.
std::string retries_below_floor(const std::string& scope) {
  const auto rows =
      scope.empty()
          ? "postrider.delivery r where r.due_at < 'infinity' and +r.id <= "
                + floor_of("r")
          : scope
                + " cross join lateral (select ctid, id from "
                  "postrider.delivery where endpoint + 0 = s.endpoint and "
                  "state = 'retrying' offset 0) r where r.id <= "
                + floor_of("s");
  return " and d.ctid = any(array(select r.ctid from " + rows + "))";
}

} // namespace

std::string requests_made(std::string_view partition, std::string_view delivery,
                          std::string_view numbered) {
  return fmt::format("case when {1} <= 0 then 0 else {1} - ("
                     "select count(*)::int from postrider.attempt n "
                     "where n.delivery = {0} and n.number < {1} and not n.sent "
                     "/*citus: and n.partition = {2} */ /*days: n.at */ "
                     "and n.final and n.outcome <> 'succeeded') end",
                     delivery, numbered, partition);
}

std::string delivery_query::bind(std::string value) {
  values_.push_back(std::move(value));
  return fmt::format("${}", values_.size());
}

std::string delivery_query::bind_time(time_ms when) {
  return fmt::format("timestamptz 'epoch' + {}::int8 * interval '1 ms'",
                     bind(std::to_string(when.time_since_epoch().count())));
}

std::string delivery_query::open_rows(const std::string& scope,
                                      const std::string& also,
                                      const std::string& rows) const {
  const auto [from, in_scope] = walk_of(scope);
  return fmt::format(
      "select q.* from {} ("
      "select d.id, d.partition, d.event, d.endpoint, {} as state, "
      "null::text as reason, d.attempts::int as attempts, "
      "case when d.blocked_at is null "
      "then nullif(d.due_at, 'infinity') end as due_at, "
      "null::timestamptz as ended_at, null::int2 as status, "
      "null::text as error "
      "from postrider.delivery d where {} {} "
      "order by {} desc limit {}) q",
      from, shown_state, in_scope, also, open_key(scope), rows);
}

std::string delivery_query::scheduled_rows(const std::string& scope,
                                           const std::string& also,
                                           const std::string& rows) const {
  return fmt::format(
      "select q.* from {} (select d.id, d.partition, d.event, d.endpoint, "
      "'scheduled' as state, null::text as reason, 0 as attempts, d.due_at, "
      "null::timestamptz as ended_at, null::int2 as status, "
      "null::text as error "
      "from postrider.scheduled_delivery d "
      "where {} {} order by {} desc limit {}) q",
      scope.empty() ? "" : scope + " cross join lateral",
      scope.empty() ? "true" : "d.endpoint = s.endpoint", also, open_key(scope),
      rows);
}

std::string delivery_query::ended_rows(const std::string& scope,
                                       const std::string& also,
                                       const std::string& rows) const {
  // A delivery that was put back by hand has an older end: what counts is its
  // open row, or its latest end. `offset 0` keeps the lookup by key: a queue of
  // dead rows looks empty, and would be read whole.
  const auto [from, in_scope] = walk_of(scope);
  return fmt::format(
      "select q.* from {} (select {} from postrider.attempt d "
      "where d.final and {} {} /*days: d.at */ "
      "and not exists (select from postrider.delivery o "
      "where o.partition = d.partition and o.id = d.delivery "
      "/*plain*/ offset 0 /*end*/) "
      "and not exists (select from postrider.attempt l "
      "where l.delivery = d.delivery and l.final and l.number > d.number "
      "/*citus: and l.partition = d.partition */ /*days: l.at */) "
      "order by d.delivery desc limit {}) q",
      from, ended_columns, in_scope, also, rows);
}

std::string delivery_query::packed_rows(const std::string& scope,
                                        const std::string& also,
                                        const std::string& rows) {
  const auto [from, in_scope] = walk_of(scope);
  return fmt::format(
      "select q.* from {} {} q", from,
      packs::leading(ended_columns, "d", in_scope + also, "block desc", rows));
}

void delivery_query::finish(const std::string& source, const std::string& also,
                            const std::string& rows) {
  // Sorting first spares the lookups of the endpoints of whole packs.
  const auto page =
      fmt::format("(select u.*, t.public_id, t.tenant "
                  "from ({} /*plain*/ order by 1 desc /*end*/ offset 0) u "
                  "join postrider.endpoint t on t.id = u.endpoint {} "
                  "order by u.id desc limit {}) x",
                  source, also, rows);
  sql_ = fmt::format(
      "select x.id, x.partition, x.event, x.public_id as endpoint, x.tenant, "
      "x.state, x.reason, x.attempts, x.status, x.error, "
      "postrider.failure(x.status, x.error, x.reason) as failure, "
      "postrider.epoch_ms(x.due_at) as due_at, "
      "postrider.epoch_ms(x.ended_at) as ended_at, {} as scheduled_as, "
      "x.state <> 'succeeded' and x.id < (select max(r.delivery) "
      "from postrider.replayed r "
      "where r.event = x.event and r.endpoint = x.endpoint) as replayed "
      "from {} order by x.id desc",
      scheduled_as_of("x", "id"), citus::per_partition(page, "x"));
}

delivery_query::delivery_query(const delivery_filter& filter, const page& where,
                               std::int64_t from) {
  const auto rows = bind(std::to_string(bounded_limit(where) + 1)) + "::int4";
  std::string scope;
  std::string open;
  std::string bounds; // on the id of an open row, which is `{0}`
  std::string ended;
  std::string blocks;
  std::string tenant;
  if (filter.endpoint) {
    scope = by_endpoints("public_id = " + bind(to_string(*filter.endpoint))
                         + "::uuid");
  } else if (filter.tenant && !filter.event && !filter.large_tenant) {
    scope = by_endpoints("tenant = " + bind(*filter.tenant));
  }
  if (scope.empty() && filter.state == delivery_state::held)
    scope = every_unwell;
  // The others by the partition; what was tried has an index over all of them.
  const bool by_tries = scope.empty() && was_tried(filter);
  const auto key = open_key(scope);
  if (filter.tenant)
    tenant = "where t.tenant = " + bind(*filter.tenant);
  if (where.before > 0) {
    const auto before = bind(std::to_string(where.before)) + "::int8";
    bounds += " and {0} < " + before;
    ended += " and d.delivery < " + before;
    blocks += " and d.block <= " + packs::block_of(before);
  }
  const auto ids = filter.event
                       ? ranges_of(bind(to_string(*filter.event)) + "::uuid")
                       : std::vector<id_range>(1);
  if (from > 0) {
    const auto lowest = bind(std::to_string(from)) + "::int8";
    bounds += " and {0} >= " + lowest;
    ended += " and d.delivery >= " + lowest;
    blocks += " and d.block >= " + packs::block_of(lowest);
  }
  const auto open_by = [&](std::string_view id) {
    return fmt::format(fmt::runtime(bounds), id) + open;
  };
  const auto by_event = of_event(filter);
  open += by_event;
  ended += by_event;
  std::string source;
  const auto add = [&](const std::string& rows_of) {
    source += source.empty() ? "" : " union all ";
    source += rows_of;
  };
  const auto by_id = [](const std::string& column, const id_range& range) {
    return range.ids.empty() ? "" : " and " + column + range.ids;
  };
  const bool only_scheduled = filter.state == delivery_state::scheduled;
  if (only_scheduled || (!filter.state && !filter.only_open)) {
    // They have neither attempts nor a reason.
    const auto* none =
        was_tried(filter) || filter.dead.reason ? " and false" : "";
    add(scheduled_rows(scope, open_by(key) + by_id(key, ids.front()) + none,
                       rows));
  }
  if (!filter.state || is_open(*filter.state)) {
    if (filter.state == delivery_state::held)
      open += " and d.due_at = 'infinity'";
    else if (filter.state == delivery_state::queued)
      open += " and " + shown_state + " = 'queued'";
    else if (filter.state)
      open += " and d.state = " + bind(std::string{to_string(*filter.state)});
    open += of_open(filter);
    const auto where_open = by_tries        ? ""
                            : scope.empty() ? std::string{every_partition}
                                            : scope;
    if (by_tries || filter.event || filter.state == delivery_state::held) {
      for (const auto& range : ids)
        add(open_rows(where_open, open_by(key) + by_id(key, range), rows));
    } else {
      const auto above =
          fmt::format("/*plain*/ and {} > {} /*end*/", key, floor_of("s"));
      const auto held = " and d.due_at = 'infinity' and d.id + 0 <= "
                        + floor_of(scope.empty() ? "d" : "s");
      // The primary key would lead through the dead rows below the floor.
      const auto below = open_by("d.id + 0");
      add(open_rows(where_open, open_by(key) + above, rows)
          + " /*plain*/ union all "
          + open_rows(scope.empty() ? every_unwell : scope,
                      below + held + while_floor, rows)
          + " union all "
          + open_rows("", below + retries_below_floor(scope) + while_floor,
                      rows)
          + " /*end*/");
    }
  }
  if (filter.state ? !is_open(*filter.state) && !only_scheduled
                   : !filter.only_open) {
    if (filter.state)
      ended +=
          " and d.outcome = " + bind(std::string{to_string(*filter.state)});
    ended += of_ended(filter) + dead(filter.dead);
    for (const auto& range : ids) {
      const auto wanted = ended + by_id("d.delivery", range);
      add(ended_rows(scope, wanted, rows));
      if (may_be_packed(filter))
        add(packed_rows(scope, wanted + blocks + range.packs, rows));
    }
  }
  finish(source, tenant, rows);
}

delivery_query::delivery_query(const delivery_ref& ref) {
  const auto partition = bind(std::to_string(ref.partition)) + "::int2";
  const auto id = bind(std::to_string(ref.id)) + "::int8";
  const auto open = open_rows(
      "", "and d.partition = " + partition + " and d.id = " + id, "1");
  const auto scheduled = scheduled_rows(
      "", "and d.id = " + id + " and d.partition = " + partition, "1");
  const auto ended =
      " and d.delivery = " + id + " and d.partition = " + partition;
  const auto pack = fmt::format(" and d.block = {} and {} = any(d.deliveries)",
                                packs::block_of(id), id);
  finish(fmt::format("{} union all {} union all {} union all {}", scheduled,
                     open, ended_rows("", ended, "1"),
                     packed_rows("", ended + pack, "1")),
         "", "1");
}

pqxx::result delivery_query::run(transaction& work, const day_set& days) const {
  walk_only(work);
  return work.exec_params(days.narrow_with_events(sql_),
                          pqxx::prepare::make_dynamic_params(values_));
}

pqxx::result delivery_query::explain(transaction& work) const {
  walk_only(work);
  return work.exec_params("explain " + sql_,
                          pqxx::prepare::make_dynamic_params(values_));
}

delivery_row read_delivery_row(const pqxx::row& row) {
  delivery_row out;
  out.event = id_of(row["event"]);
  out.id = {row["id"].as<std::int64_t>(),
            static_cast<std::uint16_t>(row["partition"].as<int>()),
            salt_of(out.event)};
  out.endpoint = id_of(row["endpoint"]);
  out.tenant = text_of(row["tenant"]);
  const auto state = parse_delivery_state(row["state"].c_str());
  if (!state)
    throw error{error::kind::defect, "the database returned an unknown state"};
  out.state = *state;
  if (!row["reason"].is_null())
    out.reason = reason_of(row["reason"]);
  out.attempts = row["attempts"].as<int>();
  out.scheduled_as = row["scheduled_as"].as<std::int64_t>(0);
  if (row["replayed"].as<bool>(false))
    out.replay.emplace(); // `complete_deliveries` fills it in
  out.due_at = optional_time_of(row["due_at"]);
  out.ended_at = optional_time_of(row["ended_at"]);
  out.last_status = optional_int_of(row["status"]);
  out.last_error = text_of(row["error"]);
  if (out.state == delivery_state::failed
      || out.state == delivery_state::cancelled)
    out.failure = text_of(row["failure"]);
  return out;
}

} // namespace postrider::store
