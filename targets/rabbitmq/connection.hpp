#pragma once

#include "net/http_client.hpp"
#include "targets/rabbitmq/channel.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

namespace postrider::targets::rabbitmq {

/// Nothing if the URL's path is no valid virtual host. An empty one is `/`.
std::optional<std::string> vhost_of(const url& broker);

/// One AMQP connection, shared by the endpoints of a worker that have the same
/// broker, virtual host and credentials. Lives on the loop's thread.
class connection final : public net::stream_handler,
                         public std::enable_shared_from_this<connection> {
public:
  /// Connects to the broker of the job's endpoint.
  void start(net::http_client& loop, const attempt_job& first);
  void publish(attempt_job job, steady::time_point now);

  /// Closed, or closing once its messages have ended; it takes no more.
  bool retired() const { return closed() || stream_->outdated(); }
  bool closed() const { return state_ == state::closed; }
  /// Closes the connection if it has no messages; returns whether it did.
  bool close_if_idle();

  void on_connected() override;
  void on_bytes(std::string_view bytes) override;
  void on_tick(steady::time_point now) override;
  void on_closed(attempt_error error, const std::string& detail) override;

private:
  enum class state : std::uint8_t { connecting, logging_in, open, closed };

  void handle(const broker_frame& frame, steady::time_point now);
  void agree(broker_frame offered);
  void advance(channel& which, steady::time_point now);
  channel* channel_for(std::int64_t endpoint);
  void keep_alive(steady::time_point now);
  void sweep_channels();

  endpoint_ptr to_; ///< for the credentials; released after login
  std::shared_ptr<net::byte_stream> stream_;
  frame_reader in_;
  frame_writer out_;
  state state_ = state::connecting;
  std::optional<std::string> blocked_; ///< the broker's reason
  std::map<std::uint16_t, channel> channels_;
  std::unordered_map<std::int64_t, std::uint16_t> numbers_; ///< by endpoint
  std::uint16_t channel_max_ = 1024;
  steady::duration heartbeat_{};
  steady::time_point login_deadline_;
  steady::time_point heard_at_;
  steady::time_point beat_at_;
  steady::time_point used_at_;
  steady::time_point swept_at_;
};

} // namespace postrider::targets::rabbitmq
