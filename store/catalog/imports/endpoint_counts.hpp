#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <string>

namespace postrider::store {

class transaction;

/// Counts a tenant's endpoints without reading them all for every request of an
/// import. Remembers up to 10,000 tenants, for 30 s.
class endpoint_counts {
public:
  /// A result below `exact_from` may include deleted endpoints. The tenant must
  /// be locked, so that its endpoints appear in the order of their ids.
  int count(transaction& work, const std::string& tenant, int exact_from);

private:
  struct counted {
    int endpoints = 0;
    std::int64_t last_id = 0;
  };

  std::map<std::string, counted> known_;
  std::chrono::steady_clock::time_point expires_;
};

} // namespace postrider::store
