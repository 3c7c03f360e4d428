#pragma once

#include "bench/load/scenarios/age/age.hpp"
#include "bench/load/scenarios/age/counting_proxy.hpp"
#include "bench/load/scenarios/age/live_traffic.hpp"
#include "bench/load/scenarios/age/read_routes.hpp"

#include <optional>
#include <set>
#include <string>

namespace postrider::app {

/// A new database with a history, and the workloads that run on it. Start with
/// `count_retention`. Use it on the main thread only.
class age_trial {
public:
  age_trial(bench_stage& stage, const age_options& options,
            const store::history_plan& plan);
  /// Stops the node.
  ~age_trial();

  struct retention_result {
    work_costs costs;
    bool complete = false;   ///< false: it stood still for a minute
    double kept_percent = 0; ///< of the expired day with one dead letter
  };
  /// From the start of a node until it has removed all that has expired.
  retention_result count_retention();
  /// Live traffic, every read route and a round of every periodic job.
  work_costs count_workload(short_pages how = short_pages::accept);
  /// Only the read routes, after as many deliveries as under the snapshot.
  work_costs count_routes_after_deliveries();
  /// The snapshot is held until `count_end_of_write_transaction`.
  void deliver_under_snapshot();
  /// Delivers beside a write transaction, and counts from its end on.
  work_costs count_end_of_write_transaction();

  /// Publishes over HTTP to a node without the proxy; a `rate` of 0 is a closed
  /// loop.
  bench_phase time_load(const std::string& name, double rate);
  /// A node without the proxy deletes the older half of the history's keys. The
  /// count is 0 if it did not finish.
  bench_phase time_key_purge();

  /// Empty if the node does not tell its admin port.
  std::set<std::string> metric_names();
  const std::set<std::string>& unmeasured_routes() const {
    return routes_->unmeasured();
  }

private:
  enum class node_mode : std::uint8_t { stopped, counted, timed, purging };

  /// Restarts the node unless it runs in this mode.
  void use_node(node_mode mode);
  void run_traffic(int rounds);
  void deliver_many();
  void pause_until(std::int64_t moment);

  bench_stage& stage_;
  const age_options& options_;
  store::history_plan plan_;
  net::sink receiver_{"127.0.0.1", payload_driven_receiver()};
  store::aged_database database_;
  store::history_samples samples_ = database_.samples();
  cost_ledger ledger_;
  counting_proxy proxy_{stage_.folder() / "run", ledger_};
  std::string proxy_url_;
  store::sql_caller producer_{proxy_url_};
  node_mode mode_ = node_mode::stopped;
  bool warm_ = false;
  bool holds_snapshot_ = false;
  std::optional<api_client> api_;
  std::optional<read_routes> routes_;
};

} // namespace postrider::app
