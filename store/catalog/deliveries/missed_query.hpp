#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/missed.hpp"
#include "store/queue/attempt_days.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace postrider::store {

/// Finds what an endpoint missed: dead letters, deliveries cancelled as
/// `endpoint_disabled`, `shed` or `evicted`, and retries in backoff. It leaves
/// out events that are gone, erased or past their `expires_at`, and those that
/// another delivery has brought to the endpoint or is about to.
class missed_query {
public:
  missed_query(std::int64_t endpoint, const missed_period& period)
      : endpoint_{endpoint}, period_{period} {}

  struct tally {
    missed_count count;
    /// If the scan was complete, the missed ids lie in (`after`, `upto`].
    bool complete = false;
    std::int64_t after = 0;
    std::int64_t upto = 0;
  };
  /// Examines up to `most` failed attempts and as many retries; 500 on Citus.
  tally count(transaction& work, int most = missed_count::most_examined) const;

  struct chunk {
    std::vector<std::int64_t> ids; ///< ascending
    std::int64_t last = 0;         ///< the next chunk begins after this id
  };
  /// The first `most` with an id in (`after`, `upto`], or fewer if `scanned`
  /// rows do not have so many. Deliveries that ended after `moment`, in
  /// microseconds since 1970, are left out.
  chunk next(transaction& work, std::int64_t after, std::int64_t upto,
             std::int64_t moment, int most, int scanned) const;

private:
  pqxx::result run(transaction& work, const std::string& sql) const;
  /// What `count` has to read.
  attempt_days::reach reach_of(transaction& work, int most) const;

  std::int64_t endpoint_;
  missed_period period_;
};

} // namespace postrider::store
