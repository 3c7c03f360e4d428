#pragma once

#include "core/metering.hpp"
#include "core/tracing/sampler.hpp"
#include "core/tracing/span.hpp"

#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <vector>

namespace postrider::tracing {

/// Random and never 0. Thread-safe; not for secrets.
std::uint64_t random_id();

struct batching {
  std::size_t queue_size = 2048;
  std::size_t batch_size = 512;           ///< from 1 to `queue_size`
  std::chrono::milliseconds delay{5'000}; ///< before a batch goes out unfilled
};

/// A node's sampler, and its finished spans that wait for the exporter.
/// Thread-safe.
class tracer {
public:
  tracer(sampler rule, batching limits) : rule_{rule}, limits_{limits} {}

  const sampler& rule() const { return rule_; }

  /// Never waits for the exporter: drops the span if the queue is full.
  void record(span finished);
  std::uint64_t dropped() const { return dropped_.value(); }

  /// Waits for a full batch, the delay or `close`. The result may be empty.
  std::vector<span> take_batch();
  /// Ends present and future waits of `take_batch`.
  void close();

private:
  const sampler rule_;
  const batching limits_;
  count dropped_;
  std::mutex mutex_;
  std::condition_variable ready_;
  std::deque<span> waiting_;
  bool closed_ = false;
};

} // namespace postrider::tracing
