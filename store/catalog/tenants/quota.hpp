#pragma once

#include "store/error.hpp"

#include <cstdint>
#include <string>

namespace postrider::store {

/// How much one tenant may have; 0: as much as it likes. (L-10)
struct tenant_quota {
  int endpoints = 0;
  int keys = 0;
};

/// Nobody means more: a pebibyte.
inline constexpr std::int64_t most_daily_bytes = std::int64_t{1} << 50;

/// A tenant has as much as it may.
class quota_reached : public error {
public:
  quota_reached(int most, const std::string& what)
      : error{kind::conflict, "the tenant's quota of " + std::to_string(most)
                                  + " " + what + " has been reached"} {}
};

} // namespace postrider::store
