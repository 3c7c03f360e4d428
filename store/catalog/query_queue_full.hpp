#pragma once

#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// The node refused to queue a query. The message is meant for the client.
class query_queue_full : public error {
public:
  explicit query_queue_full(const std::string& message)
      : error{kind::transient, message} {}
};

} // namespace postrider::store
