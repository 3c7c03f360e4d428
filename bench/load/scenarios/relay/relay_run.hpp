#pragma once

#include "bench/load/scenarios/relay/relay.hpp"
#include "store/bench/bench_outbox.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace postrider::app {

inline constexpr const char* relay_event_type = "bench.order";

/// One endpoint with a stream for each ordering key, and as many requests in
/// flight as the peer has connections.
endpoint_group relay_http_endpoint(const std::string& tenant);

/// A `[[source]]` that reads the benchmark's table.
struct relay_source {
  std::string tenant;
  std::string slot = {}; ///< empty: polling
  std::string mode = "mark";
  std::string mark_when = "published";
};

/// What the parts of `bench relay` share.
class relay_run {
public:
  using events = store::bench_outbox::events;
  using layout = store::bench_outbox::layout;

  relay_run(bench_stage& on, const relay_options& given);

  /// `count` events, numbered from `first`.
  events events_of(std::uint64_t count, std::size_t streams,
                   std::uint64_t first = 0) const;
  /// Passes them to `write` in batches of `size`.
  void write_batches(const events& all, std::uint64_t size,
                     const std::function<void(const events&)>& write);
  /// Inserts them into the outbox table, vacuums and checkpoints.
  void fill(layout columns, const events& all,
            std::uint64_t per_transaction = 100);
  /// Starts the node with this source; it waits for its `go`.
  void start_node(const relay_source& source);

  /// Times `work`, which returns how many events it moved.
  bench_phase measure(const std::string& name,
                      const std::vector<metered>& others,
                      const std::function<std::uint64_t()>& work);
  /// Waits until `count` reaches `total` and `finished` holds. Gives up with a
  /// fault after 30 s without progress. Returns the last count.
  std::uint64_t wait_for(const std::string& name, std::uint64_t total,
                         const std::function<std::uint64_t()>& count,
                         const std::function<bool()>& finished);
  /// Whether the outbox table, or Postrider for the newest endpoint, still has
  /// work.
  bool anything_pending();

  /// Keeps one round of a phase. The report shows the one with the median rate.
  void record(const bench_phase& phase);
  /// Adds the verdict that a phase has `factor` times the rate of another.
  void compare(const std::string& phase, const std::string& baseline,
               double factor, bool required = true);

  bench_stage& stage;
  const relay_options& options;
  store::bench_outbox outbox;
  bench_report report;

private:
  std::vector<bench_phase> rounds_;
};

/// Each source to the HTTP receiver, beside pg-transactional-outbox.
void measure_sources(relay_run& run);
/// Postrider to RabbitMQ, beside a bare publisher and a handwritten relay.
void measure_rabbitmq(relay_run& run);
/// The node's peak memory with a large backlog in the outbox table.
void measure_memory(relay_run& run);
/// Both values of `mark_when`, while a large backlog cannot be delivered.
void measure_write_back(relay_run& run);

} // namespace postrider::app
