#pragma once

#include "targets/broker_target.hpp"

#include <optional>
#include <string>

namespace postrider::targets::sqs {

std::optional<settings_error> check_queue(const broker_settings& settings);

bool is_fifo(const broker_settings& settings);
/// The queue's `https` or `http` URL, as SQS names it.
std::string queue_url(const broker_settings& settings);
/// `target.region`, or else the one in an AWS host name, or else empty.
std::string region_of(const broker_settings& settings);

/// Letters, digits, `-`, `_` and `.`, as in queue and attribute names.
bool is_name_character(char c);

} // namespace postrider::targets::sqs
