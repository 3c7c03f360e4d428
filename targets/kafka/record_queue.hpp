#pragma once

#include "targets/kafka/client.hpp"

#include <chrono>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <string>

namespace postrider::targets::kafka {

/// The unfinished jobs of one producer, within the limits in `settings.hpp`.
/// For one thread; must outlive the client, which references the payloads.
///
/// Kafka rejects a whole batch because of one record. The records of such a
/// batch are sent again one at a time while the rest of their topic waits, and
/// only one that is rejected alone ends as `broker_rejected`.
class record_queue {
public:
  using time_point = std::chrono::steady_clock::time_point;

  void add(attempt_job job, time_point now);
  /// Finishes the jobs that have a report, then passes on those that may go.
  void exchange(client& kafka, time_point now);
  /// The client must not be used afterwards.
  void finish_all(const outcome& result);

  bool empty() const { return records_.empty(); }
  std::size_t topic_count() const { return topics_.size(); }
  /// When the oldest job was added. The queue is not empty.
  time_point oldest() const { return records_.front().started; }
  /// Whether the client has a record whose lease is lost.
  bool holds_aborted(time_point now) const;

private:
  struct topic;
  struct record {
    attempt_job job;
    time_point started;
    topic* of = nullptr;
    std::size_t size = 0;
    bool produced = false;
    std::list<record>::iterator position = {};
  };
  struct topic {
    std::deque<record*> waiting;
    std::deque<record*> suspects;
    std::size_t produced = 0; ///< and not yet reported
    std::size_t bytes = 0;
    bool isolating = false; ///< the one produced record is a suspect
  };

  void accept_report(const delivery_report& report);
  void produce_next(client& kafka, const std::string& name,
                    std::deque<record*>& from, time_point now);
  void end(record& which, const outcome& result);

  std::list<record> records_; ///< oldest first
  std::map<std::string, topic> topics_;
  std::size_t bytes_ = 0;
};

} // namespace postrider::targets::kafka
