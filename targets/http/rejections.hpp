#pragma once

#include "core/model.hpp"

namespace postrider {

/// Whether an adaptive health policy retries a status that would otherwise
/// dead-letter the delivery:
///
/// - a probe that gets 401, 403 or 3xx, since the endpoint is known to fail;
/// - a delivery's first 401 or 403, unless the endpoint has `retry_statuses` or
///   one of the retry policies that reproduce another system.
///
/// Never for an endpoint with a legacy profile.
bool retries_rejection(int status, const endpoint& to, const delivery& row,
                       bool probe);

} // namespace postrider
