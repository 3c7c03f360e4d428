#include "store/maintenance/partition_detacher.hpp"

#include "store/pg/exchange.hpp"
#include "store/pg/session.hpp"
#include "store/pg/sqlstate.hpp"

#include <fmt/core.h>

#include <chrono>
#include <utility>

namespace postrider::store {

namespace {

// FINALIZE locks the partition exclusively while it waits, so it would deadlock
// with a transaction whose snapshot predates the detach and still includes it.
// A lock on the partition can also be another node's FINALIZE.
constexpr const char* can_finalize_sql = R"(
select from pg_inherits i
where inhrelid = to_regclass($1) and inhdetachpending
  and not exists (
    select from pg_stat_activity a
    where datname = current_database() and usesysid is not null
      and pid <> pg_backend_pid()
      and (age(backend_xmin) >= age(i.xmin)
           or pid in (select pid from pg_locks where relation = i.inhrelid))))";

} // namespace

partition_detacher::partition_detacher(database where)
    : where_{std::move(where)} {
  where_.statement_timeout = std::chrono::minutes{10};
  where_.lock_timeout = where_.statement_timeout;
}

partition_detacher::~partition_detacher() {
  if (link_.handle)
    cancel(where_, link_);
}

void partition_detacher::start(session& catalog, const std::string& parent,
                               const std::string& table) {
  if (catalog.run([&](transaction& work) {
        return work.exec_params(can_finalize_sql, table).empty();
      }))
    return;
  auto opened = open_link(where_, "postrider retention");
  auto* handle = opened.handle.get();
  const auto sql =
      fmt::format("alter table {} detach partition {} finalize", parent, table);
  if (PQsendQuery(handle, sql.c_str()) != 1)
    throw error_of_sqlstate("", one_line(PQerrorMessage(handle)));
  exchange{handle, where_.silence}.flush();
  link_ = std::move(opened);
}

bool partition_detacher::running() {
  auto* handle = link_.handle.get();
  if (handle == nullptr)
    return false;
  if (PQconsumeInput(handle) == 1 && PQisBusy(handle) == 1)
    return true;
  const auto finished = std::exchange(link_, {});
  const auto result = exchange{handle, where_.silence}.next();
  if (PQresultStatus(result.get()) == PGRES_COMMAND_OK)
    return false;
  const char* state = PQresultErrorField(result.get(), PG_DIAG_SQLSTATE);
  throw error_of_sqlstate(state == nullptr ? "" : state,
                          "cannot detach an expired partition: "
                              + one_line(PQerrorMessage(handle)));
}

} // namespace postrider::store
