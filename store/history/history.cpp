#include "store/history/history.hpp"

#include "store/error.hpp"
#include "store/history/history_rows.hpp"
#include "store/pg/session.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>

namespace postrider::store {

namespace {

/// The server's values are numbers; anything else is left out.
std::string identity_literal(std::string value) {
  std::erase_if(value, [](unsigned char c) {
    return std::isdigit(c) == 0 && c != '/' && c != '.' && c != '-';
  });
  return fmt::format("nullif('{}', '')", value);
}

std::string cause_text(const history& change) {
  if (change.cause == "failover")
    return fmt::format("promoted to timeline {}", change.timeline);
  if (change.cause == "restore")
    return "restored or moved to another cluster";
  return change.cause == "declared" ? "restore declared"
                                    : "committed transactions are gone";
}

} // namespace

history read_history(const pqxx::row& row) {
  history out;
  out.number = row["number"].as<std::int64_t>();
  out.id = row["id"].c_str();
  out.cause = row["cause"].c_str();
  out.timeline = row["timeline"].as<std::int64_t>(0);
  out.noticed_ms = row["noticed_ms"].as<std::int64_t>();
  out.noticed_at = row["noticed_at"].c_str();
  out.missing_from = row["missing_from"].c_str();
  out.outcome = row["outcome"].c_str();
  out.last_delivery = row["last_delivery"].as<std::int64_t>();
  out.sequence_offset = row["sequence_offset"].as<std::int64_t>();
  return out;
}

std::string server_literals(const server_identity& server) {
  return fmt::format("{}, {}, nullif({}::int8, 0)",
                     identity_literal(server.system),
                     identity_literal(server.objects), server.timeline);
}

std::string describe(const history& change) {
  const auto what =
      fmt::format("the database's history changed ({}). ", cause_text(change));
  if (change.outcome == "intact")
    return what
           + fmt::format("All that the nodes had accepted or sent is still "
                         "there, and sequence numbers continue. Only with an "
                         "asynchronous standby can other writes after {} be "
                         "missing",
                         change.missing_from);
  const auto numbers =
      change.outcome == "older_nodes"
          ? std::string{"Sequence numbers may repeat, because older nodes are "
                        "running: upgrade them, then run `postrider history "
                        "declare-restore`"}
      : change.is_decided()
          ? fmt::format("Sequence numbers continue above {}",
                        change.sequence_offset)
          : std::string{"Sequence numbers jump once all nodes have noticed"};
  return what
         + fmt::format("Events and changes after {0} may be missing: publish "
                       "them again, and to read outbox rows again, unmark "
                       "those published after {0} (see docs/failover.md). {1}",
                       change.missing_from, numbers);
}

std::vector<history> list_histories(const database& where) {
  session link{where, "postrider history"};
  std::vector<history> out;
  for (const auto& row : link.execute(fmt::format(
           "select {} from postrider.history h order by number desc limit 1000",
           history_columns)))
    out.push_back(read_history(row));
  std::ranges::reverse(out);
  return out;
}

history
declare_restore(const database& where,
                std::optional<std::chrono::sys_time<std::chrono::milliseconds>>
                    backup_time) {
  const auto since = backup_time
                         ? fmt::format("to_timestamp({} / 1000.0)",
                                       backup_time->time_since_epoch().count())
                         : "(select max(decided_at) from postrider.history)";
  session link{where, "postrider history"};
  return link.run([&](transaction& work) {
    work.exec1("select pg_advisory_xact_lock(7305452081)");
    if (backup_time && work.exec1("select " + since + " > now()")[0].as<bool>())
      throw error{error::kind::conflict, "the backup time is in the future"};
    work.exec1(fmt::format("select postrider.begin_history('declared', {}, {})",
                           server_literals(where.known->current()), since));
    return read_history(work.exec1(fmt::format(
        "select {} from postrider.decide_history() h", history_columns)));
  });
}

} // namespace postrider::store
