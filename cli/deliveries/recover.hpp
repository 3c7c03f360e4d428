#pragma once

#include "cli/command.hpp"

#include <string>

namespace postrider::app {

class api_session;

/// Says on stderr how to send what the endpoint missed, if anything.
void suggest_recovery(api_session& api, const std::string& endpoint);

/// Adds `recover` below `endpoints`.
void add_recover(CLI::App& endpoints, action& chosen);

} // namespace postrider::app
