#pragma once

#include "tests/support/receiver.hpp"
#include "tests/support/receiver_socket.hpp"

#include <nghttp2/nghttp2.h>

#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace postrider::testing {

/// Makes a server context choose h2 when the client offers it.
void prefer_http2(ssl_ctx_st* context);

/// `headers` includes the pseudo-headers.
struct http2_request : arrival {
  std::int32_t id = 0;
  std::set<std::string> never_indexed;
};

/// The server's side of an HTTP/2 connection, frame by frame, so that it can
/// say what no library would. Calls block.
class http2_peer {
public:
  using settings_list = std::vector<std::pair<std::uint16_t, std::uint32_t>>;

  explicit http2_peer(receiver_socket& socket);

  bool wait_for_preface();
  /// Reads one frame and records it; acknowledges SETTINGS and PING. False at
  /// the end of the connection.
  bool read_frame();
  /// Reads frames until the condition holds or the connection ends.
  bool read_until(const std::function<bool()>& condition);
  /// Whether `read_frame` has something to read within that time.
  bool readable(std::chrono::milliseconds within) const;
  /// The next request whose body is complete, or whose head is.
  std::optional<http2_request> next_request(bool whole = true);
  /// Whether `next_request` has one among the frames that have arrived.
  bool has_unclaimed_request();

  bool send(std::uint8_t type, std::uint8_t flags, std::int32_t id,
            std::string_view payload);
  bool settings(const settings_list& values);
  /// Part of a header block, without compression.
  bool fields(std::int32_t id, const std::vector<header>& list, bool first,
              bool last, bool end_stream);
  bool respond(std::int32_t id, int status);
  /// Within the client's windows; false if it resets the stream instead.
  bool data(std::int32_t id, std::string_view bytes, bool end_stream);
  bool reset(std::int32_t id, std::uint32_t code);
  bool goaway(std::int32_t last_id, std::uint32_t code = NGHTTP2_NO_ERROR);
  bool window_update(std::int32_t id, std::size_t bytes);

  /// Gives back the windows that DATA frames have used.
  bool replenish = true;
  /// By stream id, with as much of the body as has arrived.
  std::map<std::int32_t, http2_request> requests;
  std::map<std::int32_t, std::uint32_t> resets;
  std::map<std::uint16_t, std::uint32_t> client_settings;
  std::size_t largest_data_frame = 0;

private:
  bool fill(std::size_t size);
  void take_fields(std::int32_t id, std::string_view block, bool last);
  void take_data(std::int32_t id, std::string_view bytes);
  void take_settings(std::string_view payload);
  void acknowledge_settings();

  receiver_socket& socket_;
  std::unique_ptr<nghttp2_hd_inflater, void (*)(nghttp2_hd_inflater*)>
      inflater_;
  std::string pending_;
  bool has_greeted_ = false;
  int acks_owed_ = 0;
  bool resize_table_ = false;
  std::set<std::int32_t> complete_;
  std::set<std::int32_t> unclaimed_; ///< not yet returned by `next_request`
  /// What each stream, and the connection as 0, has used of its window.
  std::map<std::int32_t, std::int64_t> used_;
};

} // namespace postrider::testing
