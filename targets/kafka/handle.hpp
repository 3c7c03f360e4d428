#pragma once

#include "targets/kafka/connections.hpp"
#include "targets/kafka/settings.hpp"

#include <memory>

namespace postrider::targets::kafka {

struct deleter {
  void operator()(rd_kafka_conf_t* it) const { rd_kafka_conf_destroy(it); }
  void operator()(rd_kafka_t* it) const { rd_kafka_destroy(it); }
  void operator()(rd_kafka_queue_t* it) const { rd_kafka_queue_destroy(it); }
  void operator()(rd_kafka_topic_t* it) const { rd_kafka_topic_destroy(it); }
  void operator()(rd_kafka_event_t* it) const { rd_kafka_event_destroy(it); }
  void operator()(rd_kafka_headers_t* it) const {
    rd_kafka_headers_destroy(it);
  }
  void operator()(rd_kafka_message_t* it) const {
    rd_kafka_message_destroy(it);
  }
  void operator()(rd_kafka_error_t* it) const { rd_kafka_error_destroy(it); }
  void operator()(const rd_kafka_metadata_t* it) const {
    rd_kafka_metadata_destroy(it);
  }
  void operator()(rd_kafka_topic_partition_list_t* it) const {
    rd_kafka_topic_partition_list_destroy(it);
  }
};

template <class T>
using owned = std::unique_ptr<T, deleter>;

/// Errors and delivery reports arrive as events on its main queue. Throws
/// `std::runtime_error`, whose message holds no secret.
owned<rd_kafka_t> open_handle(rd_kafka_type_t type,
                              const property_list& properties,
                              connections& guarded);

} // namespace postrider::targets::kafka
