#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace postrider {

/// Where a value of an event comes from.
struct message_selector {
  enum class origin : std::uint8_t { constant, header, property, json };
  origin from = origin::constant;
  std::string text; ///< the constant, the name or the JSON pointer

  bool operator==(const message_selector&) const = default;
};

/// The first one that has a value applies.
using message_selectors = std::vector<message_selector>;

struct message_mapping {
  message_selectors id;
  message_selectors tenant;
  message_selectors type;
  message_selectors ordering_key;
  message_selectors content_type;
  std::string payload;              ///< a JSON pointer; empty for the body
  std::vector<std::string> headers; ///< the names to forward, or `*`
  bool unwraps_sns = false;

  bool operator==(const message_mapping&) const = default;
};

/// The settings that only the sources for message brokers have.
struct queue_settings {
  using members = std::map<std::string, std::string, std::less<>>;

  std::string name; ///< of the queue or topic
  message_mapping mapping;
  members auth;   ///< as an endpoint's: never log it
  members target; ///< `sasl_mechanism` or `region`
  std::string certificate;
  std::string certificate_key; ///< never log it
  std::size_t prefetch = 0;    ///< in messages
  bool exclusive = true;       ///< RabbitMQ: waits for other consumers to leave
  std::string group;           ///< Kafka
  std::chrono::seconds visibility_timeout{30}; ///< SQS

  bool operator==(const queue_settings&) const = default;
};

} // namespace postrider
