#pragma once

#include "cli/client/output.hpp"

#include <vector>

namespace postrider::app {

/// Of a row of `GET /v1/problems`.
std::vector<column> problem_columns();

} // namespace postrider::app
