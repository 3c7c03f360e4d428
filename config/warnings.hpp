#pragma once

#include "config/load.hpp"

#include <string>
#include <utility>
#include <vector>

namespace postrider::config {

/// What may stand but is probably not meant: the key, and what follows from
/// it.
std::vector<std::pair<std::string, std::string>> doubts(const config& whole);

/// Advisory warnings about settings whose meaning a release has changed.
std::vector<fault> upgrade_warnings(const reading& read);

} // namespace postrider::config
