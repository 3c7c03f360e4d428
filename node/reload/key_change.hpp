#pragma once

#include "config/config.hpp"

namespace postrider::app {

/// Throws `std::runtime_error` when the new master keys open fewer of the
/// stored secrets than those in force: one was taken away too early. Asks the
/// database, if the keys differ at all.
void judge_key_change(const config::config& running,
                      const config::config& wanted);

} // namespace postrider::app
