#include "store/maintenance/replayer.hpp"

#include "core/failpoint.hpp"
#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/dead_letter_chunk.hpp"
#include "store/catalog/deliveries/missed_query.hpp"
#include "store/catalog/deliveries/recovery_start.hpp"
#include "store/catalog/deliveries/replay_pacing.hpp"
#include "store/catalog/deliveries/replay_query.hpp"
#include "store/catalog/events/erase_event.hpp"
#include "store/catalog/problems/missed_rows.hpp"
#include "store/catalog/retention_lock.hpp"
#include "store/catalog/tenants/tenant_reuse.hpp"
#include "store/maintenance/replay_missed.hpp"
#include "store/pg/session.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace postrider::store {

namespace {

constexpr int looks = 4'000;
constexpr int most_at_once = 2'000;
// Each plans a walk over all days that are kept, which takes its time.
constexpr double steps_a_second = 2;

// Whoever has one locked is doing its step. Kinds that a newer version makes
// are for its nodes. Which it is, is kept in `doing_` before anything can go
// wrong. Tenants take turns: $1 had the last one.
constexpr const char* take_sql = R"(
select id, public_id, kind, tenant, which, endpoints, event, type, error, rate,
       (select e.public_id from postrider.endpoint e where e.id = endpoints[1])
         as endpoint, endpoints[1] as endpoint_key,
       postrider.epoch_ms(since) as since,
       postrider.epoch_ms(until) as until,
       (extract(epoch from created_at) * 1000000)::int8 as created_at,
       after_event, after_delivery, upto_delivery, status_class,
       filtered_event, checked_endpoints, rejected_endpoints, pace,
       coalesce(cardinality(endpoints) = 1, false) as one_endpoint,
       postrider.epoch_ms(now()) as now
from postrider.operation
where state = 'running' and least(next_at, due_at) <= now()
  and kind in ('replay', 'retry', 'bulk_replay', 'erase', 'recover')
order by coalesce(tenant, '') <= $1, coalesce(tenant, ''), least(next_at, due_at)
limit 1 for update skip locked)";

// A replay and a recovery each skip what the other has queued, but cannot see
// it before it commits. So a step of a recovery runs alone.
constexpr const char* replay_step_lock =
    "select pg_advisory_xact_lock_shared(7305452070)";
constexpr const char* recovery_step_lock =
    "select pg_advisory_xact_lock(7305452070)";

// A late step is not made up for: the rate is a bound.
constexpr const char* move_sql = R"(
update postrider.operation
set after_event = $2::uuid, after_delivery = $3::int8, done = done + $4::int8,
    skipped = skipped + $5::int8, filtered_event = $7::uuid,
    checked_endpoints = $8::int8[], rejected_endpoints = $9::int8[],
    pace = case when $6::bool then $10::text end,
    next_at = case when due_at is null
                   then now() + greatest($4::int8 / rate, $11::int4 / 1000.0)
                                * interval '1 s'
                   else next_at end,
    due_at = case when due_at is not null
                  then now() + greatest($4::int8 / rate, $11::int4 / 1000.0)
                               * interval '1 s' end,
    state = case when $6::bool then 'running' else 'done' end,
    ended_at = case when $6::bool then null else now() end
where id = $1::int8)";

constexpr const char* next_sql = R"(
select greatest(postrider.ms_until(min(least(next_at, due_at))) + 1, 0)
from postrider.operation
where state = 'running'
  and kind in ('replay', 'retry', 'bulk_replay', 'erase', 'recover')
having count(*) > 0)";

replay_order read_order(const pqxx::row& row) {
  replay_order out;
  for (std::size_t i = 0; i < replay_choices.size(); ++i)
    if (replay_choices[i] == row["which"].c_str())
      out.of.which = static_cast<replay_choice>(i);
  out.of.tenant = optional_text_of(row["tenant"]);
  if (!row["event"].is_null())
    out.of.event = id_of(row["event"]);
  out.of.type = optional_text_of(row["type"]);
  out.of.error = optional_text_of(row["error"]);
  out.of.since = optional_time_of(row["since"]);
  out.of.until = optional_time_of(row["until"]);
  out.of.bulk = text_of(row["kind"]) == "bulk_replay";
  out.of.status_class = optional_int_of(row["status_class"]);
  out.endpoints = optional_text_of(row["endpoints"]);
  out.after_event = text_of(row["after_event"]);
  out.after_delivery = row["after_delivery"].as<std::int64_t>();
  out.upto_delivery = row["upto_delivery"].as<std::int64_t>();
  out.created_at = row["created_at"].as<std::int64_t>();
  out.filtered_event = optional_text_of(row["filtered_event"]);
  if (out.filtered_event) {
    out.checked_endpoints = text_of(row["checked_endpoints"]);
    out.rejected_endpoints = text_of(row["rejected_endpoints"]);
  }
  return out;
}

/// What a step has done, and where the next one begins.
struct progress {
  std::int64_t made = 0;
  std::int64_t skipped = 0;
  std::string after_event = to_string(uuid{});
  std::int64_t after_delivery = 0;
  bool more = false;
  std::optional<std::string> filtered_event; ///< see `replay_order`
  std::optional<std::string> checked_endpoints;
  std::optional<std::string> rejected_endpoints;
  std::optional<std::string> pace;
  std::chrono::milliseconds wait{0}; ///< at least, whatever the rate allows
};

/// A step that has to wait for the endpoints' queues.
progress unchanged(const pqxx::row& of) {
  progress out;
  out.after_event = text_of(of["after_event"]);
  out.after_delivery = of["after_delivery"].as<std::int64_t>();
  out.more = true;
  out.filtered_event = optional_text_of(of["filtered_event"]);
  out.checked_endpoints = optional_text_of(of["checked_endpoints"]);
  out.rejected_endpoints = optional_text_of(of["rejected_endpoints"]);
  return out;
}

/// What one step may queue.
struct allowance {
  replay_pace& pace;
  bool paced = false;
  int most = 0; ///< in all
};

/// So many that some steps a second make the rate.
int takes(double rate) {
  return std::clamp(static_cast<int>(std::ceil(rate / steps_a_second)), 1,
                    most_at_once);
}

/// How many deliveries a step scans to find `wanted`. On Citus each costs round
/// trips to the workers, even those that the step leaves to the next one.
int deliveries_per_step(transaction& work, int wanted) {
  return work.distributed() ? std::clamp(wanted, 20, 500) : looks;
}

progress make_again(transaction& work, const pqxx::row& of,
                    const allowance& may) {
  auto& pace = may.pace;
  auto order = read_order(of);
  pace.skip_to({order.after_event, order.after_delivery});
  const auto from = pace.start();
  if (!from) {
    auto out = unchanged(of);
    out.wait = pace.wait;
    return out;
  }
  work.exec(replay_step_lock);
  order.after_event = from->event;
  order.after_delivery = from->delivery;
  const auto scanned =
      scans_deliveries(order.of) ? deliveries_per_step(work, may.most) : looks;
  auto scan = replay_query{order, scanned, may.most}.find(work);
  for (auto& one : scan.found)
    one.competes = one.competes && may.paced;
  const auto admitted = pace.admit(scan.found, *from, scan.reached);
  const auto made = create_replayed(work, scan, admitted);
  std::vector<std::int64_t> endpoints;
  endpoints.reserve(made.size());
  for (const auto& one : made) {
    endpoints.push_back(one.endpoint);
    if (may.paced && !one.held)
      pace.queued(one.endpoint, one.id);
  }
  recount_missed(work, endpoints);

  progress out;
  out.made = std::ssize(made);
  out.skipped = std::ssize(admitted) - out.made;
  const auto rear = pace.rear();
  out.more = rear != replay_place::end();
  out.after_event = out.more ? rear.event : from->event;
  out.after_delivery = out.more ? rear.delivery : from->delivery;
  out.filtered_event = std::move(scan.filtered_event);
  out.checked_endpoints = std::move(scan.checked_endpoints);
  out.rejected_endpoints = std::move(scan.rejected_endpoints);
  if (admitted.size() < scan.found.size())
    out.wait = pace.start() ? replay_pace::shortest_wait : pace.wait;
  return out;
}

void note_requeued(const allowance& may, const pqxx::row& of,
                   const std::vector<std::int64_t>& ids) {
  if (may.paced)
    for (const auto id : ids)
      may.pace.queued(of["endpoint_key"].as<std::int64_t>(), id);
}

progress put_back(transaction& work, const pqxx::row& of,
                  const allowance& may) {
  dead_letter_filter filter;
  filter.endpoint = id_of(of["endpoint"]);
  filter.since = optional_time_of(of["since"]);
  filter.until = optional_time_of(of["until"]);
  const auto most = std::min(may.most, dead_letter_chunk::most);
  const auto chunk = treat_chunk(work, dead_letter_action::retry, filter,
                                 {of["created_at"].as<std::int64_t>(),
                                  of["after_delivery"].as<std::int64_t>()},
                                 most);
  if (chunk.done > 0)
    note_requeued(may, of, chunk.ids);
  progress out;
  out.made = chunk.done;
  out.skipped = chunk.looked - chunk.done;
  out.after_delivery = chunk.last;
  out.more = chunk.looked == most;
  return out;
}

progress recover_chunk(transaction& work, const pqxx::row& of,
                       const allowance& may) {
  work.exec(recovery_step_lock);
  const auto endpoint = of["endpoint_key"].as<std::int64_t>();
  const auto moment = of["created_at"].as<std::int64_t>();
  const auto upto = of["upto_delivery"].as<std::int64_t>();
  const missed_query missed{
      work,
      endpoint,
      {optional_time_of(of["since"]), optional_time_of(of["until"])}};
  const auto most = std::min(may.most, dead_letter_chunk::most);
  const auto chunk =
      missed.next(work, of["after_delivery"].as<std::int64_t>(), upto, moment,
                  most, deliveries_per_step(work, most));
  progress out;
  out.made = requeue_missed(work, endpoint, chunk.ids, moment);
  if (!chunk.ids.empty())
    recount_missed(work, {&endpoint, 1});
  if (out.made > 0)
    note_requeued(may, of, chunk.ids);
  out.skipped = std::ssize(chunk.ids) - out.made;
  out.after_delivery = chunk.last;
  out.more = chunk.last < upto;
  return out;
}

/// A step of any kind that queues deliveries.
progress send_again(transaction& work, const pqxx::row& of) {
  const bool one_endpoint = of["one_endpoint"].as<bool>();
  const bool paced =
      paces_replays(work, one_endpoint && !of["endpoint"].is_null()
                              ? std::optional{id_of(of["endpoint"])}
                              : std::nullopt);
  auto pace = read_pace(optional_text_of(of["pace"]));
  pace.observe(std::chrono::milliseconds{of["now"].as<std::int64_t>()},
               paced ? find_backlogs(work, pace)
                     : std::map<std::int64_t, replay_backlog>{});
  allowance may{pace, paced, takes(of["rate"].as<double>())};
  // With one endpoint, nothing is scanned that could not be queued.
  const auto room = paced && one_endpoint
                        ? pace.room(of["endpoint_key"].as<std::int64_t>())
                        : may.most;
  const bool limited = room < may.most;
  may.most = std::min(may.most, room);
  const auto kind = text_of(of["kind"]);
  auto out = room == 0           ? unchanged(of)
             : kind == "retry"   ? put_back(work, of, may)
             : kind == "recover" ? recover_chunk(work, of, may)
                                 : make_again(work, of, may);
  if (limited && out.made == room)
    out.wait = pace.wait;
  out.pace = stored_pace(pace);
  return out;
}

progress erase_payloads(transaction& work, const pqxx::row& of) {
  // Few, because other changes to endpoints wait for this transaction.
  constexpr int per_step = 20;
  // The last event looked at is always returned, as the place to go on from.
  const auto rows =
      work.exec_params(std::string{R"(
with looked as materialized (
  select v.id, (v.erased_at is null or v.expired_size is not null)
               and v.tenant = $1 and $1 = )"}
                           + event_owner + R"( as wanted
  from postrider.event v
  where v.id > $2::uuid and v.id < postrider.uuid_at(
          timestamptz 'epoch' + ($3::int8 + 1000) * interval '1 us')
  order by v.id limit $4::int4)
select id, wanted from looked
where wanted or id = (select id from looked order by id desc limit 1)
order by id limit $5::int4)",
                       text_of(of["tenant"]), text_of(of["after_event"]),
                       of["created_at"].as<std::int64_t>(), looks, per_step);
  progress out;
  out.more = !rows.empty();
  for (const auto& row : rows) {
    out.after_event = text_of(row["id"]);
    if (row["wanted"].as<bool>() && erase_event(work, out.after_event))
      ++out.made;
  }
  if (!out.more)
    recount_missed_of(work, text_of(of["tenant"]));
  return out;
}

} // namespace

class replayer::impl {
public:
  explicit impl(database where)
      : link{std::move(where), "postrider replayer"} {}

  std::optional<step> work(transaction& work) {
    doing.reset();
    // A node that is stopped in between must not keep the others from it.
    work.exec0("set local idle_in_transaction_session_timeout = '10s'");
    const auto due = work.exec_params(take_sql, last_tenant);
    if (due.empty())
      return std::nullopt;
    const auto& row = due[0];
    const auto key = row["id"].as<std::int64_t>();
    doing = key;
    last_tenant = optional_text_of(row["tenant"]).value_or("");
    work.exec(share_retention_lock);
    const auto did = text_of(row["kind"]) == "erase" ? erase_payloads(work, row)
                                                     : send_again(work, row);
    POSTRIDER_FAILPOINT("replayer.made");
    work.exec_params0(move_sql, key, did.after_event, did.after_delivery,
                      did.made, did.skipped, did.more, did.filtered_event,
                      did.checked_endpoints, did.rejected_endpoints, did.pace,
                      did.wait.count());
    return step{id_of(row["public_id"]), did.made, !did.more};
  }

  session link;
  std::optional<std::int64_t> doing;
  std::string last_tenant;
};

replayer::replayer(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}
replayer::~replayer() = default;

std::optional<replayer::step> replayer::work() {
  auto out =
      impl_->link.run([this](transaction& work) { return impl_->work(work); });
  impl_->doing.reset();
  POSTRIDER_FAILPOINT("replayer.committed");
  return out;
}

std::optional<std::chrono::milliseconds> replayer::next() {
  const auto rows = impl_->link.poll(next_sql);
  if (rows.empty())
    return std::nullopt;
  return std::chrono::milliseconds{rows[0][0].as<std::int64_t>()};
}

bool replayer::start_queued() {
  return start_queued_recovery(impl_->link);
}

void replayer::fail() {
  if (const auto which = std::exchange(impl_->doing, std::nullopt))
    impl_->link.run([&](transaction& work) {
      work.exec_params0("update postrider.operation set state = 'failed', "
                        "ended_at = now() where id = $1 and state = 'running'",
                        *which);
    });
}

} // namespace postrider::store
