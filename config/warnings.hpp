#pragma once

#include "config/load.hpp"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace postrider::config {

/// What may stand but is probably not meant: the key, and what follows from
/// it.
std::vector<std::pair<std::string, std::string>> doubts(const config& whole);

/// Advisory warnings about settings whose meaning a release has changed.
std::vector<fault> upgrade_warnings(const reading& read);

/// The advisory warning that a proxy which resolves names must check them.
std::optional<fault> proxy_warning(const reading& read);

} // namespace postrider::config
