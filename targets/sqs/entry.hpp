#pragma once

#include "targets/target.hpp"

#include <cstddef>
#include <string>

namespace postrider::targets::sqs {

/// A message in the form that `SendMessageBatch` takes.
struct entry {
  std::string json;     ///< an object whose `Id` is the `webhook-id`
  std::size_t size = 0; ///< as SQS counts it: body and attributes
};

/// Loses nothing that SQS would refuse:
/// - A body that is not valid SQS text is sent in base64, and an empty one as
///   `-`. The attribute `postrider-encoding` is then `base64` or `empty`.
/// - Headers beyond the 10 attributes, or unfit to be one, go into the
///   attribute `postrider-headers` as a JSON array of `[name, value]`.
///
/// `route` is empty for a standard queue, and otherwise a `fifo_route`.
entry encode_entry(const message& of);

/// The message group and the deduplication id, separated by a space.
///
/// The group is `stream`, or its SHA-256 in hex if SQS would refuse it, or the
/// `webhook-id` if it is empty. The deduplication id is the `webhook-id`, with
/// a suffix that changes whenever an operator retries or resends the delivery.
std::string fifo_route(const std::string& stream, const delivery& row);

} // namespace postrider::targets::sqs
