#include "store/queue/leases.hpp"

#include "core/failpoint.hpp"
#include "core/supervision/caution.hpp"
#include "core/supervision/clock_skew.hpp"
#include "core/supervision/lease_spread.hpp"
#include "store/history/history_watch.hpp"
#include "store/migrations.hpp"
#include "store/pg/session.hpp"
#include "store/queue/lease_statements.hpp"
#include "store/queue/node_watch.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <sstream>
#include <utility>

namespace postrider::store {

namespace {

using std::chrono::milliseconds;

constexpr std::int64_t calm_milliseconds =
    std::chrono::milliseconds{calm_after}.count();

/// A claim that looks at nobody's token, and draws none of its own.
const char* as_claimed(const char* sql) {
  POSTRIDER_IF_FAILS("defect.claim_unheld",
                     return failpoint::altered(
                         failpoint::altered(sql, "and expires_at <= now()", ""),
                         "epoch + 1", "epoch"));
  return sql;
}

void compare_clocks(std::chrono::steady_clock::time_point asked,
                    std::chrono::milliseconds theirs, heartbeat& out) {
  using namespace std::chrono;
  const auto ours = floor<microseconds>(system_clock::now().time_since_epoch());
  const auto now = steady_clock::now();
  out.clock_ahead = least_skew(floor<milliseconds>(ours),
                               ceil<milliseconds>(now - asked), theirs);
  out.database_clock =
      ours - out.clock_ahead - floor<microseconds>(now.time_since_epoch());
}

// A heartbeat that hangs has to be given up while there is time for another
// one under the same lease.
database in_time(database where, milliseconds lease_time) {
  const auto most = std::max(lease_time / 5, milliseconds{1'000});
  where.statement_timeout = std::min(where.statement_timeout, most);
  where.lock_timeout = std::min(where.lock_timeout, most);
  where.silence = std::min(where.silence, most);
  // Leases are renewed until the outcomes of an ended history are recorded.
  where.outlives_history = true;
  return where;
}

const char* name_of(standing how) {
  switch (how) {
  case standing::leaving:
    return "leaving";
  case standing::stalled:
  case standing::yielding:
    return "stalled";
  case standing::working:
    break;
  }
  return "working";
}

const char* impairment_of(connection_need missing) {
  if (missing >= connection_need::delivery)
    return "delivery";
  return missing == connection_need::none ? "no" : "partly";
}

lease lease_of(const pqxx::row& row) {
  // By position and without streams: a heartbeat reads hundreds of these.
  enum column { id, epoch, crashes, load, handed_over, culprit, reserved };
  lease out{static_cast<std::uint16_t>(row[id].as<int>()),
            row[epoch].as<std::int64_t>(), row[crashes].as<int>(),
            row[culprit].as<std::int64_t>(0)};
  const std::string_view rate = row[load].c_str();
  std::from_chars(rate.data(), rate.data() + rate.size(), out.load);
  out.handed_over = row[handed_over].as<bool>();
  if (row[reserved].size() == 0)
    return out;
  std::istringstream scopes{row[reserved].c_str()};
  for (std::int64_t scope = 0; scopes >> scope;)
    out.reserved.push_back(scope);
  return out;
}

tenant_claims claims_of(transaction& work, const char* node) {
  tenant_claims out;
  for (const auto& row : work.exec_params(statements::claims_of_node, node))
    out.push_back({row[0].c_str(),
                   {row[1].as<int>(0), row[2].as<int>(0)},
                   {row[3].as<int>(0), row[4].as<int>(0)}});
  return out;
}

} // namespace

class leases::impl {
public:
  impl(database where, uuid id, std::string called, milliseconds span,
       std::string release, std::string part, bool fast_takeover)
      : history{history_watch::of(where)},
        server{where.known},
        link{in_time(std::move(where), span), "postrider leases"},
        node{to_string(id)},
        name{std::move(called)},
        lease_time{span.count()},
        version{std::move(release)},
        role{std::move(part)},
        watch{link, node, fast_takeover && role != "api"} {}

  void renew(transaction& work, const node_report& report,
             connection_need missing) {
    std::vector<std::string> tenants;
    std::vector<std::int64_t> claims;
    for (const auto& [tenant, slots, rate] : report.claims) {
      tenants.push_back(tenant);
      claims.insert(claims.end(),
                    {slots.wanted, slots.held, rate.wanted, rate.held});
    }
    const auto key = watch.lock(work);
    const bool is_processor = role == "process";
    work.exec_params(
        statements::renew_node_lease, node, name, version,
        is_processor ? "api" : role, is_processor, migrations().size(),
        name_of(report.how), impairment_of(missing), lease_time,
        report.how != standing::stalled, clock_ahead,
        key ? std::to_string(*key) : "", report.joining, report.load.total,
        report.load.heaviest, text_array(tenants), number_array(claims),
        calm_milliseconds);
    if (report.sweeps && !watch.is_alone())
      work.exec_params(statements::sweep_nodes, node, lease_time);
  }

  heartbeat survey(transaction& work) {
    const auto asked = std::chrono::steady_clock::now();
    const auto rows = work.exec_params(as_claimed(statements::survey_nodes),
                                       node, lease_time, role);
    const auto first = rows.at(0);
    heartbeat out;
    compare_clocks(asked, milliseconds{first["clock"].as<std::int64_t>()}, out);
    clock_ahead = out.clock_ahead.count();
    out.partitions = first["partitions"].as<int>();
    out.epochs = first["epochs"].as<std::int64_t>(0);
    out.free = first["free"].as<int>();
    out.peers.can_replace = first["can_replace"].as<bool>();
    out.yields = first["yields"].as<bool>();
    out.drain = first["drain"].as<bool>();
    out.has_older_node = first["has_older_node"].as<bool>();
    for (const auto& row : rows) {
      if (row["id"].is_null())
        continue;
      const char* other = row["id"].c_str();
      ++out.live_nodes;
      out.rank += other < node ? 1 : 0;
      out.held_by_others.push_back(row["held"].as<int>(0));
      out.loads.push_back({parse_uuid(other).value(), row["load"].as<double>(0),
                           row["heaviest"].as<double>(0)});
      out.claims.push_back(row["has_claims"].as<bool>(false)
                               ? claims_of(work, other)
                               : tenant_claims{});
      out.other_is_joining |= row["joining"].as<bool>(false);
      out.peers.can_deliver |= row["impaired"].as<std::string>() != "delivery";
    }
    return out;
  }

  std::vector<lease> held(transaction& work) const {
    std::vector<lease> out;
    for (const auto& row :
         work.exec_params(statements::held_leases, node, culprit_after))
      out.push_back(lease_of(row));
    return out;
  }

  /// What a heartbeat means in the history that the node has joined.
  void apply_history(transaction& work, heartbeat& got) {
    if (!history->is_decided())
      got.free = 0;
    if (history->is_drained() && !has_beaten) {
      work.exec_params0(
          "update postrider.node set drain = true where id = $1::uuid", node);
      got.drain = true;
    }
    history->note_drain(got.drain);
    has_beaten = true;
  }

  std::shared_ptr<history_watch> history; ///< may be null
  std::shared_ptr<known_server> server;
  bool has_beaten = false;
  session link;
  std::string node;
  std::string name;
  std::int64_t lease_time; ///< in milliseconds
  std::string version;
  std::string role;
  node_watch watch;
  std::int64_t clock_ahead = 0; ///< as the last heartbeat found it
};

leases::leases(database where, uuid node, std::string name,
               std::chrono::milliseconds lease_time, std::string version,
               std::string role, bool fast_takeover)
    : impl_{std::make_unique<impl>(std::move(where), node, std::move(name),
                                   lease_time, std::move(version),
                                   std::move(role), fast_takeover)} {}

leases::~leases() = default;

heartbeat leases::beat(const node_report& report, connection_need missing) {
  if (impl_->history)
    impl_->history->confirm(impl_->link, *impl_->server);
  auto got = impl_->link.run([&](transaction& work) {
    work.keep_plans();
    impl_->renew(work, report, missing);
    auto out = impl_->survey(work);
    if (report.how != standing::stalled)
      out.held = impl_->held(work);
    if (impl_->history)
      impl_->apply_history(work, out);
    return out;
  });
  impl_->watch.note_heartbeat(got);
  return got;
}

node_changes leases::watch() {
  return impl_->watch.look();
}

std::vector<lease> leases::acquire(int count) {
  return impl_->link.run([&](transaction& work) {
    std::vector<std::uint16_t> free;
    for (const auto& row :
         work.exec_params(as_claimed(statements::free_partitions), impl_->node))
      free.push_back(row[0].as<std::uint16_t>());
    const auto ordered = spread_order(std::move(free), count);
    const std::vector<std::int64_t> wanted{ordered.begin(), ordered.end()};
    std::set<int> taken;
    for (const auto& row :
         work.exec_params(as_claimed(statements::acquire_leases), impl_->node,
                          impl_->lease_time, count, number_array(wanted)))
      taken.insert(row[0].as<int>());
    // Its snapshot has every reservation of those that were taken.
    auto out = impl_->held(work);
    std::erase_if(out, [&](const lease& one) {
      return one.handed_over || !taken.contains(one.partition);
    });
    return out;
  });
}

void leases::release(std::span<const lease_release> given) {
  if (given.empty())
    return;
  std::vector<std::int64_t> partitions;
  std::vector<std::int64_t> epochs;
  std::vector<std::string> loads;
  std::vector<std::string> successors;
  std::vector<std::string> reserved;
  for (const auto& one : given) {
    partitions.push_back(one.what.partition);
    epochs.push_back(one.what.epoch);
    loads.push_back(std::to_string(one.load));
    successors.push_back(one.successor ? to_string(*one.successor) : "");
    reserved.push_back(number_array(one.busy));
  }
  impl_->link.run([&](transaction& work) {
    work.exec_params(statements::release_leases, impl_->node,
                     number_array(partitions), number_array(epochs),
                     text_array(loads), text_array(successors),
                     text_array(reserved));
  });
}

bool leases::mark(const lease& under, std::int64_t delivery) {
  return impl_->link.run([&](transaction& work) {
    return work.exec_params0(statements::mark_delivery, impl_->node,
                             static_cast<int>(under.partition), under.epoch,
                             delivery)
               .affected_rows()
           == 1;
  });
}

void leases::leave() {
  impl_->link.run([this](transaction& work) {
    // First, so that no node passes it another partition.
    work.exec_params0("delete from postrider.node where id = $1::uuid",
                      impl_->node);
    work.exec_params0("update postrider.partition set owner = null, "
                      "expires_at = '-infinity', handling = null "
                      "where owner = $1::uuid",
                      impl_->node);
    work.exec_params0("delete from postrider.reservation where node = $1::uuid",
                      impl_->node);
  });
  if (impl_->history)
    impl_->history->confirm(impl_->link, *impl_->server, true);
}

} // namespace postrider::store
