#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/deliveries/scheduled.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/error.hpp"

#include <chrono>
#include <string>
#include <thread>

namespace postrider::store {

namespace {

constexpr int chunk = 5'000;

// What may be in flight is left to the node that drives the partition: it
// records how the attempt ends, and cancels what it has not begun, since it
// knows by then that the endpoint is gone. What is held may be a trial, or on
// its way out. A retry that is not due yet is with nobody.
constexpr const char* cancel_sql = R"(
with chosen as (
  select d.partition, d.id, d.due_at from postrider.delivery d
  where d.endpoint = $2::int8 and d.id + 0 > $3::int8
    and (d.due_at > now() and d.due_at < 'infinity'
         or not exists (select 1 from postrider.partition p
                        where p.id = $1::int2 and p.owner is not null
                          and p.expires_at > now()))
  order by d.id + 0 limit $4::int4 /*plain*/ for update skip locked /*end*/
), ended as (
  delete from postrider.delivery d using chosen c
  where d.partition = c.partition and d.id = c.id
    and d.due_at is not distinct from c.due_at
  returning d.*
), noted as (
  insert into postrider.attempt (
    delivery, endpoint, event, duration_ms, partition, number, sent, final,
    outcome, reason, started_at)
  select id, endpoint, event, 0, partition, attempts, false, true,
         'cancelled', 'endpoint_deleted', now()
  from ended
)
select coalesce(max(id), 0) from ended)";

// An outcome whose statement began before the mark was committed does not know
// of it, and may leave a retry behind that the first round has passed over; one
// that is written later makes it due at once. A snapshot does not tell of such
// a statement: its transaction may have no id yet, or one after the mark's.
// Whatever this misses is cancelled when it is due.
constexpr auto patience = std::chrono::seconds{1};
constexpr auto between_looks = std::chrono::milliseconds{5};
constexpr const char* marked_sql = "select clock_timestamp()::text";
constexpr const char* passed_sql = R"(
select not exists (
  select from pg_stat_activity
  where datname = current_database() and usename = current_user
    and pid <> pg_backend_pid() and xact_start <= $1::timestamptz))";

// Endpoints are locked before their health, as in `move_health`.
constexpr const char* lock_sql = R"(
select from postrider.endpoint
where id = any($1::int8[]) order by id for no key update)";

// The other members of its order group may be blocked behind its deliveries.
constexpr const char* unblock_sql = R"(
select postrider.wake_streams(id) from postrider.endpoint
where id = any($1::int8[]) and ordering = 'strict' and group_id is not null)";

constexpr const char* mark_sql = R"(
update postrider.endpoint set deleted_at = now()
where id = any($1::int8[]) and deleted_at is null
returning id, partition, public_id)";

// The holder of the partition looks for what is held, and ends it.
constexpr const char* let_out_sql = R"(
update postrider.endpoint_health
set releasing = true,
    revision = nextval('postrider.endpoint_health_revision')
where endpoint = any($1::int8[]) and not releasing)";

void cancel_all(session& link, const deleted_endpoint& of) {
  // Each chunk commits, so that a long backlog holds no locks for long.
  std::int64_t last = 0;
  do {
    last = link.run([&](transaction& work) {
      return cancel_scheduled_of(work, of.key, last, chunk);
    });
  } while (last > 0);
  do {
    last = link.run([&](transaction& work) {
      return work.exec_params1(cancel_sql, of.partition, of.key, last, chunk)[0]
          .as<std::int64_t>();
    });
  } while (last > 0);
}

} // namespace

std::vector<deleted_endpoint> mark_deleted(transaction& work,
                                           const pqxx::result& keys) {
  std::vector<std::int64_t> wanted;
  for (const auto& row : keys)
    wanted.push_back(row[0].as<std::int64_t>());
  const auto all = number_array(wanted);
  work.exec_params(lock_sql, all);
  work.exec_params(unblock_sql, all);
  std::vector<deleted_endpoint> out;
  for (const auto& row : work.exec_params(mark_sql, all))
    out.push_back({id_of(row["public_id"]), row["id"].as<std::int64_t>(),
                   row["partition"].as<int>()});
  work.exec_params0("delete from postrider.subscription "
                    "where endpoint = any($1::int8[])",
                    all);
  work.exec_params0(let_out_sql, all);
  return out;
}

void cancel_open(session& link, std::span<const deleted_endpoint> of) {
  const auto marked = link.run([](transaction& work) {
    return work.exec1(marked_sql)[0].as<std::string>();
  });
  for (const auto& one : of)
    cancel_all(link, one);
  const auto until = std::chrono::steady_clock::now() + patience;
  while (!link.run([&](transaction& work) {
    return work.exec_params1(passed_sql, marked)[0].as<bool>();
  }) && std::chrono::steady_clock::now() < until)
    std::this_thread::sleep_for(between_looks);
  for (const auto& one : of)
    cancel_all(link, one);
}

bool delete_endpoint(catalog& db, const uuid& id,
                     std::optional<std::int64_t> expected) {
  const auto marked = db.state().link.run([&](transaction& work) {
    work.exec_params("select from postrider.endpoint "
                     "where public_id = $1::uuid for no key update",
                     to_string(id));
    const auto was = find_endpoint(work, id);
    // Otherwise deleting and recreating it would undo the operator's action.
    if (was && db.state().by.portal_link)
      refuse_if_operator_stopped(was->health, "delete");
    auto out = mark_deleted(
        work, work.exec_params("select id from postrider.endpoint "
                               "where public_id = $1::uuid "
                               "and deleted_at is null "
                               "and (version = $2::int8) is not false",
                               to_string(id), expected));
    if (was && !out.empty())
      note_endpoint(work, db.state().by, "endpoint.deleted", was, {});
    else if (was && expected)
      throw error{error::kind::conflict, "endpoint version mismatch"};
    return out;
  });
  if (marked.empty())
    return false;
  cancel_open(db.state().link, marked);
  return true;
}

} // namespace postrider::store
