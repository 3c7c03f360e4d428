#pragma once

#include "targets/target.hpp"

namespace postrider::targets {

/// Classifies an HTTP result by the status rules and the endpoint's settings.
classification classify_attempt(const attempt_context& attempt,
                                const attempt_result& result);

} // namespace postrider::targets
