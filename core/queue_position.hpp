#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace postrider {

/// How far a queue source has read, for brokers that can forget or skip.
struct queue_position {
  /// Identifies what was read. The positions say nothing about another stream.
  std::string stream;
  /// Kafka: the next offset of each partition, or -1. SQS: one time in Unix
  /// milliseconds, before which every message was read.
  std::vector<std::int64_t> positions;

  bool operator==(const queue_position&) const = default;
};

} // namespace postrider
