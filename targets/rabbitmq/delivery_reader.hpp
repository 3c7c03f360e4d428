#pragma once

#include "targets/consumer.hpp"

#include <string_view>

namespace postrider::targets::rabbitmq {

/// Assembles messages from the frames of one channel. Numbers and booleans in
/// headers become text; arrays, tables and decimals keep their AMQP encoding.
class delivery_reader {
public:
  /// False if the frame is not part of a message. Throws `consumer_error` if it
  /// is malformed, or announces more than RabbitMQ's maximum of 512 MiB.
  bool read(std::uint8_t type, std::string_view payload);
  /// The message that the last frame completed, if any.
  std::optional<queue_message> take();

private:
  enum class expecting : std::uint8_t { method, properties, body };

  expecting next_ = expecting::method;
  queue_message message_;
  std::uint64_t body_size_ = 0;
};

} // namespace postrider::targets::rabbitmq
