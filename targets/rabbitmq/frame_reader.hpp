#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace postrider::targets::rabbitmq {

/// The largest frame that is sent or accepted, with its header and end byte.
inline constexpr std::uint32_t max_frame = 128 * 1024;

/// A frame from the broker that matters to a publisher.
struct broker_frame {
  enum class kind : std::uint8_t {
    start,
    tune,
    opened,
    close,
    blocked,
    unblocked,
    channel_opened,
    channel_close,
    channel_closed,
    exchange_declared,
    ack,
    nack,
    returned, ///< the properties of a message that no queue took
    malformed,
  };
  kind what = kind::malformed;
  std::uint16_t channel = 0;
  std::uint16_t code = 0; ///< of `close` and `channel_close`
  /// The reason of a close or of `blocked`; the message id of `returned`.
  std::string text = {};
  std::uint64_t tag = 0; ///< of `ack` and `nack`
  bool multiple = false;
  std::uint16_t channel_max = 0; ///< these three are of `tune`
  std::uint32_t frame_max = 0;
  std::uint16_t heartbeat = 0;
};

/// Sees each frame first, and returns whether it has handled it.
using frame_filter =
    std::function<bool(std::uint8_t type, std::string_view payload)>;

/// Splits AMQP 0-9-1 input into frames. It keeps at most one incomplete frame
/// and decodes no field table, whose nesting the peer would choose.
class frame_reader {
public:
  void append(std::string_view bytes);
  /// Nothing until more input comes. `malformed` repeats for ever.
  std::optional<broker_frame> next(const frame_filter& take = {});

private:
  std::string input_;
  std::size_t consumed_ = 0;
};

} // namespace postrider::targets::rabbitmq
