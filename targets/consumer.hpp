#pragma once

#include "core/destination.hpp"
#include "core/queue_position.hpp"
#include "core/queue_settings.hpp"
#include "net/http_client.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <vector>

namespace postrider::targets {

/// How long a consumer waits for messages in a queue that was empty.
inline constexpr std::chrono::milliseconds consumer_wait{100};
/// How long a broker may take to respond.
inline constexpr std::chrono::seconds consumer_timeout{15};

/// What a broker needs for an acknowledgement.
struct receipt {
  std::int32_t partition = 0;
  std::int64_t position = 0; ///< the offset or delivery tag
  std::string handle = {};   ///< SQS
};

/// Names and values may be any bytes.
struct queue_message {
  std::string body;
  std::vector<header> headers;
  std::vector<header> properties; ///< the broker's own, such as `message_id`
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> sent_at;
  receipt ticket;
  bool is_tombstone = false; ///< a Kafka record whose value is null
};

/// Something that the broker did, which an operator should know.
struct consumer_notice {
  std::string text;
  bool is_loss = false; ///< it has deleted messages that may not have been read
};

struct consumer_settings {
  broker_settings broker;
  queue_settings queue;
  std::shared_ptr<const endpoint_extras> extras; ///< the client certificate
  net::http_client_options network;
  std::string holder = {}; ///< of its grant, if it has one
};

/// Its text holds no secret.
class consumer_error : public std::runtime_error {
public:
  using std::runtime_error::runtime_error;
  consumer_error(attempt_error error, const std::string& detail)
      : std::runtime_error{
          std::string{to_string(error)} + (detail.empty() ? "" : ": ") + detail
          + (error == attempt_error::address_blocked ? " (see guard.brokers)"
                                                     : "")} {}
};

/// Reads one queue or topic. Blocking, for one thread. Opening it checks that
/// the queue exists, and takes no message. Any call may throw `consumer_error`;
/// destroy the consumer then, which returns unacknowledged messages.
class consumer {
public:
  virtual ~consumer() = default;

  /// Called once, before `receive`, with what `position` last returned on any
  /// node.
  virtual void resume(const queue_position&) {}
  /// Empty if the broker needs none. Record the notices first.
  virtual queue_position position() const { return {}; }
  /// The next messages in order, or none if the queue is empty. Except on
  /// Kafka, call it only when all earlier ones are acknowledged. The messages
  /// of a partition are adjacent.
  virtual std::vector<queue_message> receive() = 0;
  /// These must be the oldest unacknowledged messages of their partitions.
  virtual void acknowledge(std::span<const receipt> done) = 0;
  /// Checks the connection and keeps hold of the unacknowledged messages. Call
  /// it about once a second.
  virtual void keep_alive() = 0;
  /// Takes next to no messages until the next `receive`, and returns those that
  /// had been sent already. Repeat it about once a second, after acknowledging
  /// them. Only for brokers that take back unacknowledged messages.
  virtual std::vector<queue_message> pause() { return {}; }
  /// Those since the last call. Record a loss before the next call of any other
  /// method, which may hide the gap.
  virtual std::vector<consumer_notice> take_notices() { return {}; }
  /// Makes a blocked call on another thread throw soon.
  virtual void interrupt() = 0;
};

} // namespace postrider::targets
