#pragma once

#include "store/sources/outbox/outbox_reader.hpp"
#include "targets/broker_target.hpp"
#include "targets/consumer.hpp"

namespace postrider::sources {

/// What the rules of the broker's endpoints find wrong with a queue source.
std::optional<targets::settings_error>
check_queue_settings(const source_settings& source);

/// Connects, but takes no message before the first `read`. Unlike a table's
/// reader, it waits until it has rows or knows that there are none, and throws
/// any `std::runtime_error`.
std::unique_ptr<store::outbox_reader>
open_queue(const source_settings& source,
           const net::http_client_options& network);

} // namespace postrider::sources
