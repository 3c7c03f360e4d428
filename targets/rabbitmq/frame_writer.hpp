#pragma once

#include "net/byte_stream.hpp"
#include "targets/rabbitmq/frame_reader.hpp"
#include "targets/target.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::targets::rabbitmq {

/// `target.exchange`, or else the one in the URL.
std::string exchange_of(const broker_settings& settings);

/// Encodes what a publisher sends, with librabbitmq's codec. The library's own
/// I/O blocks, so it is not used.
class frame_writer {
public:
  explicit frame_writer(std::shared_ptr<net::byte_stream> out = nullptr)
      : out_{std::move(out)} {}

  void protocol_header();
  /// SASL PLAIN; EXTERNAL, by client certificate, if `user` is empty.
  void log_in(const std::string& user, const std::string& password);
  void tune_and_open(const broker_frame& agreed, const std::string& vhost);
  void heartbeat();
  void close();
  void close_ok();

  void open_channel(std::uint16_t channel);
  /// Durable, and of the type `target.exchange_type`.
  void declare_exchange(std::uint16_t channel, const broker_settings& settings);
  void select_confirms(std::uint16_t channel);
  void close_channel(std::uint16_t channel);
  void close_channel_ok(std::uint16_t channel);

  /// Persistent, and mandatory unless unroutable messages are dropped.
  /// Returns the message id, or nothing, having
  /// written nothing, if the routing key or the headers are too long for AMQP.
  std::optional<std::string> publish(std::uint16_t channel,
                                     const attempt_job& job);

  /// `fields` is librabbitmq's struct for the method `id`.
  void method(std::uint16_t channel, std::uint32_t id, void* fields);

private:
  void frame(std::uint8_t type, std::uint16_t channel, std::string_view head,
             std::string_view rest = {});

  std::shared_ptr<net::byte_stream> out_;
  std::uint32_t frame_max_ = max_frame;
};

} // namespace postrider::targets::rabbitmq
