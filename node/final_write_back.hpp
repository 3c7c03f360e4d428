#pragma once

#include "actors/log.hpp"
#include "config/config.hpp"

namespace postrider::app {

/// After the last delivery of a process, writes the outcomes to the tables of
/// the sources that no other node owns. Logs errors, and then returns false.
bool write_back_outcomes(const config::config& settings,
                         const actors::log_sink& log);

} // namespace postrider::app
