#pragma once

#include "api/common/object_reader.hpp"
#include "core/json/json_writer.hpp"

#include <optional>
#include <string>
#include <vector>

// A message's channels are its header `svix-channels`. An endpoint's channels
// are the values that its filter lists for that header.
namespace postrider::api::svix {

using channel_list = std::vector<std::string>;

bool is_valid_channel(std::string_view name);

/// An endpoint's `channels`: up to 10 names.
channel_list read_endpoint_channels(object_reader& body, faults& found);

/// A message's `channels`: up to 5 names.
channel_list read_message_channels(object_reader& body, faults& found);

/// Replaces the header, unless `channels` is empty.
void set_channels(std::vector<header>& event_headers,
                  const channel_list& channels);

channel_list channels_of(const std::string& filter);
channel_list channels_of(const std::vector<header>& event_headers);

/// `filter` with these channels, or none. Nothing if the result is invalid.
std::optional<std::string> with_channels(const std::string& filter,
                                         const channel_list& channels);

/// Writes the member `channels`; null if there are none.
void write_channels(json_writer& out, const channel_list& channels);

} // namespace postrider::api::svix
