#pragma once

#include "api/api_client.hpp"
#include "bench/load/bench_stage.hpp"
#include "bench/load/scenarios/age/cost_ledger.hpp"
#include "net/sink.hpp"
#include "store/bench/aged_database.hpp"

#include <string>

namespace postrider::app {

/// Refuses every request whose payload contains `"never"`, and every other one
/// that contains `"once"`.
net::sink::observer payload_driven_receiver();

/// Returns once nothing is open for the busy tenant's endpoint. Throws if the
/// queue stands still for a minute.
void wait_until_drained(bench_stage& stage, store::aged_database& database);

/// Publishes in every way, over HTTP and in SQL, with a retry, a dead letter
/// and a scheduled delivery. Each step waits for the one before it to end, so
/// that the node's batches have the same size in every run.
void run_live_traffic(bench_stage& stage, api_client& api,
                      store::aged_database& database, store::sql_caller& sql,
                      const store::history_samples& history,
                      cost_ledger& ledger);

} // namespace postrider::app
