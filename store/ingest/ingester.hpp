#pragma once

#include "core/model.hpp"
#include "core/ordering/handover.hpp"
#include "store/database.hpp"
#include "store/ingest/route_cache.hpp"

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// What became of a batch.
struct ingested {
  std::vector<ingest_result> results; ///< one for each event
  /// What there is to deliver of it, unless that is more than 1024 in all.
  std::vector<fresh_delivery> made;
  bool distributed = false; ///< the database is on Citus
  /// Empty unless the batch needed more than `max_work`. Then nothing was
  /// stored, every result is `deferred`, and this has at least how much work
  /// each event needs.
  std::vector<std::int64_t> excess_work;
};

/// Accepts events through `postrider.ingest_events`, the function behind
/// `postrider.publish`: one transaction for the batch, one answer for each
/// event; a refused event does not touch its neighbours. Throws `error`
/// (`transient`: whether the batch was committed is unknown); not
/// thread-safe. After a throw the next call connects again.
class ingester {
public:
  explicit ingester(database where, std::shared_ptr<route_cache> routes =
                                        std::make_shared<route_cache>());
  ~ingester();

  std::vector<ingest_result> ingest(std::span<const new_event> batch);
  /// The same, and tells the deliveries that were made. `max_work` is in the
  /// unit of `ingest_costs`; 0 is no limit.
  ingested ingest_and_tell(std::span<const new_event> batch,
                           std::int64_t max_work = 0);

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
