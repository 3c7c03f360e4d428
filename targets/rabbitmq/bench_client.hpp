#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>

struct amqp_connection_state_t_;

namespace postrider::targets::rabbitmq {

/// A blocking client for benchmarks: it declares and reads queues, and is the
/// baseline publisher. It uses librabbitmq's own connection, and none of the
/// target's code. A wait for the broker lasts at most 30 s. Throws
/// `std::runtime_error`; not thread-safe.
class bench_client {
public:
  /// Connects to the default virtual host on loopback, with confirms on.
  bench_client(std::uint16_t port, const std::string& user,
               const std::string& password);
  ~bench_client();
  bench_client(const bench_client&) = delete;
  bench_client& operator=(const bench_client&) = delete;

  /// Binds an empty durable queue to a topic exchange of the same name.
  void recreate_queue(const std::string& name);
  std::uint64_t queue_length(const std::string& name);

  /// Sends a persistent, mandatory message.
  void publish(const std::string& exchange, const std::string& routing_key,
               std::string_view body);
  /// Waits until at most `allowed` messages are unconfirmed. Throws on a nack
  /// or a return.
  void await_confirms(std::size_t allowed = 0);

  /// Valid during the call that receives it.
  struct message {
    std::string_view body;
    std::map<std::string_view, std::string_view> headers; ///< those with text
    bool persistent = false;
  };
  /// Removes all messages from the queue, in order.
  void drain_queue(const std::string& name,
                   const std::function<void(const message&)>& on_message);

private:
  void log_in(std::uint16_t port, const std::string& user,
              const std::string& password);
  void check_reply(const char* action);

  amqp_connection_state_t_* connection_;
  std::uint64_t last_tag_ = 0;
  std::set<std::uint64_t> unconfirmed_;
};

} // namespace postrider::targets::rabbitmq
