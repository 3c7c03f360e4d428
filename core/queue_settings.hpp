#pragma once

#include <string>

namespace postrider {

/// The settings that only the sources for message brokers have.
struct queue_settings {
  std::string name; ///< of the queue or topic

  bool operator==(const queue_settings&) const = default;
};

} // namespace postrider
