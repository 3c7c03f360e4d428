#pragma once

#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"

#include <cstdint>
#include <span>
#include <vector>

namespace postrider::store {

/// Lists the events that have a row in `delivery` or `scheduled_delivery`. An
/// index for that would cost every publish, so each page of 100,000 events
/// takes a scan of the table. A page serves as many days as it covers.
class queued_events {
public:
  explicit queued_events(const char* table) : table_{table} {}

  /// Discards the page. Later ones may extend to the id `horizon`.
  void restart(const uuid& horizon);

  struct part {
    std::span<const uuid> ids; ///< ascending; valid until the next call
    uuid end;                  ///< where the next part begins; at most `stop`
    std::int64_t read_at_ms;   ///< by the database's clock
  };
  /// The first of the events from `first` to before `stop`.
  part read(transaction& work, const uuid& first, const uuid& stop);

private:
  const char* table_;
  uuid horizon_;
  std::vector<uuid> page_;
  uuid first_;
  uuid end_;
  std::int64_t read_at_ms_ = 0;
};

} // namespace postrider::store
