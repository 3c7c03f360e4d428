#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/catalog/foreign.hpp"
#include "store/catalog/retention_lock.hpp"
#include "store/error.hpp"
#include "store/queue/endings.hpp"

#include <string>

namespace postrider::store {

namespace {

constexpr int chunk = 5'000;

constexpr const char* scheduled_chunk_sql = R"(
select partition, id from postrider.scheduled_delivery
where endpoint = $1::int8 and id + 0 > $2::int8 order by id + 0 limit $3::int4)";

constexpr const char* queued_chunk_sql = R"(
select partition, id from postrider.delivery
where endpoint = $1::int8 and id + 0 > $2::int8 order by id + 0 limit $3::int4)";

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
returning id, public_id)";

// The holder of the partition looks for what is held, and ends it.
constexpr const char* let_out_sql = R"(
update postrider.endpoint_health
set releasing = true,
    revision = nextval('postrider.endpoint_health_revision')
where endpoint = any($1::int8[]) and not releasing)";

constexpr const char* begin_draining_sql = R"(
update postrider.endpoint
set draining_since = now(), draining_xid = pg_current_xact_id()::xid
where public_id = $1::uuid and deleted_at is null and draining_since is null
returning tenant, url)";

/// Each chunk commits, so that a long backlog holds no locks for long.
void cancel_all(session& link, const char* chunk_sql, std::int64_t endpoint) {
  std::int64_t last = 0;
  do {
    last = link.run([&](transaction& work) {
      const auto rows =
          endings_of(work.exec_params(chunk_sql, endpoint, last, chunk),
                     end_reason::endpoint_deleted);
      end_deliveries(work, rows);
      return std::ssize(rows) == chunk ? rows.back().delivery : 0;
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
    out.push_back({id_of(row["public_id"]), row["id"].as<std::int64_t>()});
  work.exec_params0("delete from postrider.subscription "
                    "where endpoint = any($1::int8[])",
                    all);
  work.exec_params0(let_out_sql, all);
  return out;
}

void cancel_open(session& link, std::span<const deleted_endpoint> of) {
  for (const auto& one : of) {
    cancel_all(link, scheduled_chunk_sql, one.key);
    cancel_all(link, queued_chunk_sql, one.key);
  }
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

std::optional<endpoint_row> delete_when_drained(catalog& db, const uuid& id) {
  return db.state().link.run([&](transaction& work) {
    for (const auto& row :
         work.exec_params(begin_draining_sql, to_string(id))) {
      refuse_foreign(db.state().by, text_of(row["tenant"]));
      refuse_broker_change(db.state().by, text_of(row["url"]));
      note(work, db.state().by, "endpoint.deletion_requested",
           endpoint_public_id(id), text_of(row["tenant"]), {});
    }
    return find_endpoint(work, id);
  });
}

void delete_drained_endpoints(session& link) {
  constexpr const char* drained_sql = "select postrider.drained_endpoints(200)";
  if (link.poll(drained_sql).empty())
    return;
  author node;
  node.what = "node";
  const auto marked = link.run([&](transaction& work) {
    // Keeps retries and replays out between the check and the commit.
    if (!work.exec1(try_retention_lock)[0].as<bool>())
      return std::vector<deleted_endpoint>{};
    auto out = mark_deleted(work, work.exec(drained_sql));
    for (const auto& one : out) {
      const auto row = work.exec_params1(
          "select tenant from postrider.endpoint where id = $1", one.key);
      note(work, node, "endpoint.deleted", endpoint_public_id(one.id),
           text_of(row[0]), {});
    }
    return out;
  });
  cancel_open(link, marked); // of a producer that took over an hour
}

} // namespace postrider::store
