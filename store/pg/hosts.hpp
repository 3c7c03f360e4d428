#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace postrider::store {

/// What libpq is to be told, by keyword.
using settings_map = std::map<std::string, std::string>;

/// The URL with our defaults where it says nothing: a server that has vanished
/// is noticed within 15 seconds, and of several hosts it is the primary that
/// counts. `name` is shown in `pg_stat_activity`. Throws `error`; the URL may
/// hold a password, so at most the name of a parameter goes into that.
settings_map connection_settings(const std::string& url,
                                 const std::string& name);

/// The TCP ports that the URL names; none for a Unix socket, and none when it
/// can't be read.
std::vector<std::uint16_t> database_ports(const std::string& url);

int count_hosts(const settings_map& settings);
/// The settings for one host of the list, counted from 0.
settings_map with_host(settings_map settings, int index);

} // namespace postrider::store
