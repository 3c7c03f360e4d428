#include "store/pg/pg.hpp"

#include "core/failpoint.hpp"
#include "store/connection_pool.hpp"
#include "store/error.hpp"
#include "store/pg/dialect.hpp"
#include "store/pg/exchange.hpp"
#include "store/pg/sqlstate.hpp"

#include <utility>

namespace postrider::store::pg {

namespace {

// How often a statement is run that others have rolled back.
constexpr int tries = 4;

// A restore can replace the tables while connections stay open. So this is
// described, not executed, between each statement and its commit. The regclass
// makes PostgreSQL analyze it again once the table has changed, and a new table
// has a new row type, which a prepared statement's result may not have. That
// takes no lock and no further round trip.
constexpr statement same_tables{
    "same_tables",
    "select 'postrider.migration'::regclass, null::postrider.migration"};
// Precedes a `replanned` statement, and lasts until the end of its transaction.
constexpr statement custom_plan{
    "custom_plan",
    "select set_config('plan_cache_mode', 'force_custom_plan', true)"};
constexpr std::string_view result_type_changed = "0A000";

/// The connection's planner settings and lock timeout, for Citus workers.
std::string shard_settings(const std::vector<std::string>& settings,
                           const database& where) {
  auto sql = "set local lock_timeout = "
             + std::to_string(where.lock_timeout.count()) + ";";
  for (const auto& setting : settings)
    if (setting.starts_with("set enable_")
        || setting.starts_with("set max_parallel"))
      sql += " set local " + setting.substr(4) + ";";
  return citus::on_all_shards(sql);
}

} // namespace

/// Has a connection from the pool, if there is a pool, for the length of a
/// call.
class connection::loan {
public:
  explicit loan(connection& user) : user_{user} {
    if (user_.where_.pool)
      adopt(user_, user_.where_.pool->take());
  }

  static bool adopt(connection& user,
                    std::unique_ptr<connection_pool::entry> taken) {
    auto* one = dynamic_cast<pooled*>(taken.get());
    if (one == nullptr)
      return false;
    user.link_ = std::move(one->opened);
    user.prepared_ = std::move(one->prepared);
    return true;
  }

  ~loan() {
    if (!user_.where_.pool)
      return;
    std::unique_ptr<pooled> used;
    if (user_.link_.handle) {
      used = std::make_unique<pooled>();
      used->opened = std::exchange(user_.link_, {});
      used->prepared = std::move(user_.prepared_);
    }
    user_.where_.pool->give_back(std::move(used));
  }

  loan(const loan&) = delete;
  loan& operator=(const loan&) = delete;

private:
  struct pooled : connection_pool::entry {
    link opened;
    decltype(prepared_) prepared;
  };

  connection& user_;
};

connection::connection(database where, options what)
    : where_{std::move(where)}, options_{std::move(what)} {}

void connection::open() {
  link_.handle.reset();
  prepared_.clear();
  try {
    link_ = open_link(where_, options_.application_name, options_.settings);
  } catch (const error&) {
    if (!where_.pool || !loan::adopt(*this, where_.pool->take_another())
        || is_outdated(where_, link_, PQsocket(link_.handle.get())))
      throw;
  }
}

void connection::connect() {
  if (!link_.handle || is_outdated(where_, link_, PQsocket(link_.handle.get())))
    open();
  try {
    if (where_.pool)
      reuse_link(link_, link_.handle.get(), where_, options_.application_name,
                 options_.settings);
  } catch (const error&) {
    link_.handle.reset();
    throw;
  }
  if (std::exchange(serial_, link_.serial) == link_.serial)
    return;
  ++opened_;
  if (where_.is_bound_to_history())
    prepare(same_tables);
}

bool connection::distributed() {
  const loan lent{*this};
  connect();
  return link_.distributed;
}

rows connection::run(const statement& what, const params& given) {
  const loan lent{*this};
  for (int left = tries - 1;; --left) {
    try {
      return run_once(what, given);
    } catch (const error& fault) {
      // The new connection finds out whether the history has ended.
      if (fault.sqlstate() == result_type_changed)
        connect();
      if (left == 0 || fault.what_remedy() != remedy::again)
        throw;
    }
  }
}

rows connection::run_once(const statement& what, const params& given) {
  connect();
  if (what.replanned)
    prepare(custom_plan);
  if (!prepare(what))
    return execute(what, given);
  try {
    // A frozen node must not keep rows locked from the lease's next owner.
    command("begin; set local idle_in_transaction_session_timeout = '3s'");
    command(shard_settings(options_.settings, where_));
    auto out = execute(what, given);
    command("commit");
    return out;
  } catch (const error&) {
    if (link_.handle && PQtransactionStatus(link_.handle.get()) != PQTRANS_IDLE)
      command("rollback");
    throw;
  }
}

void connection::command(const std::string& sql) {
  if (PQsendQuery(link_.handle.get(), sql.c_str()) != 1)
    fail(nullptr);
  wait();
}

rows connection::execute(const statement& what, const params& given) {
  const auto values = given.values();
  const auto lengths = given.lengths();
  const std::vector<int> formats(values.size(), 1);
  auto* handle = link_.handle.get();
  if (PQenterPipelineMode(handle) != 1
      || (what.replanned
          && PQsendQueryPrepared(handle, custom_plan.name, 0, nullptr, nullptr,
                                 nullptr, 1)
                 != 1)
      || PQsendQueryPrepared(handle, what.name, given.size(), values.data(),
                             lengths.data(), formats.data(), 1)
             != 1
      || (where_.is_bound_to_history()
          && PQsendDescribePrepared(handle, same_tables.name) != 1)
      || PQpipelineSync(handle) != 1)
    fail(nullptr);
  POSTRIDER_FAILPOINT(std::string{"pg.sent."} + what.name);
  return wait(what.replanned ? 1 : 0);
}

bool connection::prepare(const statement& what) {
  if (const auto known = prepared_.find(what.name); known != prepared_.end())
    return known->second;
  const auto sql = link_.distributed ? citus::expand(what.sql) : what.sql;
  if (PQsendPrepare(link_.handle.get(), what.name, sql.c_str(), 0, nullptr)
      != 1)
    fail(nullptr);
  wait();
  return prepared_[what.name] = sql != what.sql;
}

rows connection::wait(int skipped) {
  exchange with{link_.handle.get(), where_.statement_timeout + where_.silence};
  rows out{nullptr};
  try {
    out = rows{with.finish(skipped).release()};
  } catch (const error& fault) {
    if (fault.what_class() == error_class::timeout)
      cancel(where_, link_);
    link_.handle.reset();
    throw;
  }
  if (!out.good())
    fail(out.raw());
  if (std::exchange(*link_.in_doubt, false))
    throw error{error::kind::transient,
                "the database stopped waiting for its synchronous standby"};
  return out;
}

void connection::fail(const PGresult* result) {
  const char* state = result == nullptr
                          ? nullptr
                          : PQresultErrorField(result, PG_DIAG_SQLSTATE);
  const char* primary =
      result == nullptr ? nullptr
                        : PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
  const error failure = error_of_sqlstate(
      state == nullptr ? "" : state,
      one_line(primary == nullptr ? PQerrorMessage(link_.handle.get())
                                  : primary));
  if (failure.what_remedy() == remedy::reconnect || result == nullptr
      || PQstatus(link_.handle.get()) != CONNECTION_OK)
    link_.handle.reset();
  throw failure;
}

} // namespace postrider::store::pg
