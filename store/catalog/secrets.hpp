#pragma once

#include "core/model.hpp"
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
    no_room_for_text, ///< a plain key needs a signature in a header of its own
  };

  verdict what = verdict::rotated;
  std::int64_t version = 0;     ///< of the endpoint, afterwards
  std::vector<secret_row> live; ///< newest first
};

} // namespace postrider::store
