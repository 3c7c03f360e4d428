#pragma once

#include "core/access.hpp"
#include "core/uuid.hpp"
#include "store/catalog/history.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// A key as it may be shown: of the key itself nothing but its hash is kept.
struct api_key_row {
  /// So many there are at most: each node knows them all.
  static constexpr int most = 10'000;

  uuid id;
  std::string name;
  access what;
  time_ms created_at;
  std::optional<time_ms> expires_at;
};

struct new_api_key {
  std::string name;
  access what;
  std::optional<time_ms> expires_at;
  std::string digest; ///< SHA-256 of the key, 32 bytes
};

/// A key by which a call may come.
struct known_api_key {
  std::string digest;
  access what;
  std::optional<std::chrono::milliseconds> left; ///< by the database's clock
};

/// All that have not expired. `generation` rises with each change.
struct known_api_keys {
  std::int64_t generation = 0;
  std::vector<known_api_key> keys;
};

} // namespace postrider::store
