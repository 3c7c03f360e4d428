#pragma once

#include "targets/rabbitmq/delivery_reader.hpp"
#include "targets/rabbitmq/frame_writer.hpp"

#include <condition_variable>
#include <mutex>

namespace postrider::targets::rabbitmq {

/// What a subscription passes to the thread that consumes.
struct subscription_inbox {
  struct queue_counts {
    std::uint32_t ready = 0;
    std::uint32_t consumers = 0;
  };

  /// Once `messages` has this many bytes, no more are added, ever.
  static constexpr std::size_t max_bytes = std::size_t{128} << 20;

  std::mutex mutex;
  std::condition_variable changed;
  std::vector<queue_message> messages;
  std::size_t bytes = 0;
  bool overflowed = false;
  std::optional<queue_counts> counts; ///< the response to `count`
  std::string error;                  ///< why the connection has ended
};

/// An AMQP connection with one channel that reads one queue. Lives on the
/// loop's thread, so heartbeats continue while the consumer is busy.
class subscription final : public net::stream_handler,
                           public std::enable_shared_from_this<subscription> {
public:
  subscription(const consumer_settings& settings, subscription_inbox& inbox)
      : settings_{settings}, inbox_{inbox} {}

  /// Connects, logs in and calls `count`.
  void start(net::http_client& loop);
  void count();
  /// Adds a consumer. Each needs a new number, since a quorum queue remembers a
  /// cancelled one until its messages are settled.
  void consume(std::uint64_t number, std::size_t prefetch);
  /// Messages that were already sent stay ours until they are acknowledged.
  /// Calls `count` after the last of them.
  void cancel(std::uint64_t number);
  /// Ends the connection with an error that names the queue's type.
  void consume_as_stream();
  void acknowledge_up_to(std::int64_t tag);
  void requeue(std::int64_t tag);
  void close();

  void on_connected() override;
  void on_bytes(std::string_view bytes) override;
  void on_tick(std::chrono::steady_clock::time_point now) override;
  void on_closed(attempt_error error, const std::string& detail) override;

private:
  bool take_frame(std::uint8_t type, std::string_view payload);
  void handle(const broker_frame& frame);
  void deliver(queue_message message);
  void consume_with(std::uint64_t number, std::size_t prefetch,
                    const char* argument);
  void end(const consumer_error& why);

  const consumer_settings& settings_;
  subscription_inbox& inbox_;
  std::shared_ptr<net::byte_stream> stream_;
  frame_reader in_;
  frame_writer out_;
  delivery_reader deliveries_;
  bool tuned_ = false;
  std::chrono::steady_clock::time_point heard_at_;
  std::chrono::steady_clock::time_point beat_at_;
};

} // namespace postrider::targets::rabbitmq
