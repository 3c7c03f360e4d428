#pragma once

#include "core/attempt.hpp"
#include "core/http/receiver_auth.hpp"
#include "targets/consumer.hpp"

#include <string>
#include <vector>

namespace postrider::targets::sqs {

struct entry_result {
  attempt_error error = attempt_error::none;
  std::string detail = {};
};

struct batch_result {
  std::vector<entry_result> entries; ///< in the order of the ids
  /// SQS refused the whole request for what may be one message's fault.
  bool rejected_together = false;
};

/// Reads the response to a batch request. An entry has succeeded only if the
/// response lists it as successful. No detail shows a secret of `auth`.
batch_result read_response(const attempt_result& response,
                           const std::vector<std::string>& ids,
                           const auth_members& auth);

/// Reads the response to `GetQueueAttributes`, or throws `consumer_error`.
/// Nothing if it has no `MessageRetentionPeriod`.
std::optional<std::chrono::seconds>
read_retention(const attempt_result& response, const auth_members& auth);

/// Reads the response to `ReceiveMessage`, or throws `consumer_error`.
std::vector<queue_message> read_messages(const attempt_result& response,
                                         const auth_members& auth);

} // namespace postrider::targets::sqs
