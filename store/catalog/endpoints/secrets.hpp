#pragma once

#include "core/json/faults.hpp"
#include "core/model.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/history.hpp"
#include "store/secrets/sealed_kinds.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace postrider::store {

/// A signing secret as it may be shown: never itself.
struct secret_row {
  time_ms created_at;
  std::optional<time_ms> expires_at; ///< nothing: it signs for ever
};

/// A signing key that is shown again, to who may.
struct live_secret {
  secret_row about;
  /// Nothing when no master key at hand opens it.
  std::optional<any_signing_key> key;
};

/// What came of giving an endpoint a new secret.
struct secret_rotation {
  /// Live secrets of one endpoint and kind at most: each makes an entry of the
  /// header `webhook-signature`.
  static constexpr int most = 5;

  enum class verdict {
    rotated,
    no_endpoint,
    other_version,
    too_many,
    no_room_for_text, ///< the signature cannot use this plain key
  };

  verdict what = verdict::rotated;
  std::int64_t version = 0;     ///< of the endpoint, afterwards
  std::vector<secret_row> live; ///< newest first
  any_signing_key stored;       ///< the new key
  std::string refusal;          ///< explains `no_room_for_text`
  std::vector<api::fault> warnings; ///< see `rotation_warnings`
};

/// Gives it a newest secret; those before it sign for `grace` more, or no
/// more when that is 0. `expected` is the version of an If-Match. (SIG-04)
secret_rotation rotate_secret(catalog& db, const uuid& id,
                              const any_signing_key& fresh,
                              std::chrono::seconds grace,
                              std::optional<std::int64_t> expected);
/// What `rotate_secret` would return. Changes nothing.
secret_rotation preview_rotation(catalog& db, const uuid& id,
                                 const any_signing_key& fresh,
                                 std::chrono::seconds grace,
                                 std::optional<std::int64_t> expected);
/// Those that sign for `v1a`, or the others; newest first. Nothing when there
/// is no such endpoint.
std::optional<std::vector<live_secret>>
list_secrets(catalog& db, const uuid& id, bool asymmetric);

} // namespace postrider::store
