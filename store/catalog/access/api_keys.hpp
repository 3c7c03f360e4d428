#pragma once

#include "core/access.hpp"
#include "core/uuid.hpp"
#include "store/catalog/catalog.hpp"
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

/// Nothing when its tenant is unknown; `conflict` when there are too many.
std::optional<api_key_row> create_api_key(catalog& db,
                                          const new_api_key& wanted);
/// The same where there is no key yet; false where there is one.
bool create_first_api_key(catalog& db, const new_api_key& wanted);
std::optional<api_key_row> find_api_key(catalog& db, const uuid& id);
struct api_key_page {
  std::vector<api_key_row> rows; ///< newest first
  std::int64_t next = 0;
};
api_key_page list_api_keys(catalog& db, const page& where,
                           const std::optional<std::string>& tenant = {});
/// False when there is none.
bool delete_api_key(catalog& db, const uuid& id);
/// All that are good; nothing when `known_generation` is the present one.
std::optional<known_api_keys> known_keys(catalog& db,
                                         std::int64_t known_generation);

} // namespace postrider::store
