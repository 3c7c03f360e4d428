#pragma once

#include "cli/client/api_session.hpp"

#include <string>

namespace postrider::app {

/// Shows how far an operation comes until it has ended, and prints it; the exit
/// code. Ctrl-C leaves it running. `started` is the answer that began it.
int follow_operation(api_session& api, const client_options& options,
                     const std::string& started);

} // namespace postrider::app
