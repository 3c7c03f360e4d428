#pragma once

#include "actors/counters.hpp"
#include "actors/ingest/ingest_inbox.hpp"
#include "actors/log.hpp"
#include "actors/protocol.hpp"

#include <caf/fwd.hpp>

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace postrider::actors {

struct ingester_options {
  /// Where the calls come; it is opened for the ingester that is spawned.
  std::shared_ptr<ingest_inbox> inbox = std::make_shared<ingest_inbox>();
  /// Events that are committed together at most; one larger call goes alone.
  std::size_t most = 500;
  /// While something is being committed a call waits so long for the same
  /// connection, unless `most` events wait. One commit for many costs less, and
  /// what is drawn by one transaction at a time has no gaps.
  std::chrono::milliseconds linger{5};
  /// Between commits, while that does not slow the producers; see
  /// `commit_pacer`.
  std::chrono::milliseconds commit_interval{0};
  /// How long a commit may take before its calls are answered as unknown. The
  /// store ends the statement after the same time, if it can.
  std::chrono::milliseconds patience{15'000};
  /// One more store, for tenants that would wait behind the commits of others.
  std::optional<ingest_store_actor> reserve;
  /// So that publishes do not wait behind busy partitions.
  bool own_thread = false;
  log_sink log;
  counters_ptr counters;
  /// Tells the other nodes that something was committed.
  std::function<void()> ring = [] {};
};

/// Takes from them what is for this actor.
void apply_live(const live_options& from, ingester_options& to);

/// Starts the actor that commits ingest calls in groups: a lone call waits for
/// nobody and a crowd shares one commit. Where the last commit was one of many,
/// the next one waits for most of as many, for half the time of a commit at
/// most. Of several store actors the others are for what would have to wait
/// behind a long commit. Under steady traffic, commits are paced.
ingester_actor spawn_ingester(caf::actor_system& system,
                              ingester_options options,
                              std::vector<ingest_store_actor> stores);

} // namespace postrider::actors
