#include "actors/live_options.hpp"

#include "actors/ingest/ingester.hpp"
#include "actors/leases/node_supervisor.hpp"
#include "actors/partition/partition.hpp"
#include "actors/reader/reader.hpp"
#include "actors/settle/settler.hpp"
#include "actors/supervision/root_supervisor.hpp"

// What each actor takes of the options that may change while it runs.

namespace postrider::actors {

void apply_live(const live_options& from, reader_options& to) {
  to.window = from.window;
  to.poll_min = from.poll_min;
  to.poll_max = from.poll_max;
  to.paused_max = from.paused_max;
}

void apply_live(const live_options& from, partition_options& to) {
  to.wire = from.wire;
  to.retry_after_max = from.retry_after_max;
  to.connect_timeout = from.connect_timeout;
  to.timeout = from.timeout;
  to.health = from.health;
  to.tenants->configure({from.tenant_max_in_flight, from.tenant_rate});
  to.memory->set_limit(from.window.bytes);
  to.large_memory->set_limit(from.window.bytes);
}

void apply_live(const live_options& from, node_options& to) {
  // Past the moment at which what is in flight is cut off.
  to.stop_within = from.stop_within + std::chrono::seconds{1};
  apply_live(from, to.partition);
}

void apply_live(const live_options& from, settler_options& to) {
  to.most = from.settle_max;
  to.delay = from.settle_delay;
  to.busy_delay = from.busy_settle_delay;
}

void apply_live(const live_options& from, ingester_options& to) {
  to.most = from.ingest_batch;
  to.commit_interval = from.commit_interval;
}

void apply_live(const live_options& from, root_options& to) {
  to.store.retention = from.retention;
  apply_live(from, to.reader);
  apply_live(from, to.settler);
  apply_live(from, to.ingester);
  apply_live(from, to.node);
}

} // namespace postrider::actors
