#pragma once

#include "core/model.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// What a target needs to encode an attempt again.
struct attempt_inputs {
  endpoint_ptr to;               ///< as it is now, with its secrets
  std::string current_url;       ///< empty if the endpoint is deleted
  bool endpoint_changed = false; ///< since the attempt
  event_ptr event;
  delivery row;
};

/// Nothing if retention has dropped the event or the attempt.
std::optional<attempt_inputs> find_attempt_inputs(catalog& db,
                                                  const attempt_row& attempt);

} // namespace postrider::store
