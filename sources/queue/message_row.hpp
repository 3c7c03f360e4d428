#pragma once

#include "store/sources/outbox/outbox_reader.hpp"
#include "targets/consumer.hpp"

#include <string_view>

namespace postrider::sources {

/// A message in the form that the relay and the failure log take. No mapping is
/// applied, so a retry can use another one.
///
/// The row's id is `MESSAGE_ID~DIGEST`, which only a redelivery shares, or is
/// random if the message has no id. Its `headers` are a JSON object with the
/// objects `headers` and `properties`; a binary value is `["BASE64"]`. Only a
/// tombstone has no payload.
store::outbox_row to_row(targets::queue_message message,
                         std::chrono::sys_time<std::chrono::milliseconds> now);

struct message_fields {
  std::vector<header> headers;
  std::vector<header> properties;
};
message_fields fields_of(const store::outbox_row& row);

/// `TOPIC:PARTITION` of a Kafka record's row.
std::string_view partition_of(const store::outbox_row& row);

} // namespace postrider::sources
