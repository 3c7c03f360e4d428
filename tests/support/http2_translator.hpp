#pragma once

#include "tests/support/http2_peer.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::testing {

/// Sends the HTTP/1.1 text of a script as frames on one stream, piece by piece.
/// A head that stops halfway becomes a header block without END_HEADERS, and a
/// body that falls short of its length a stream without END_STREAM. What
/// follows a complete response is dropped.
class http2_translator {
public:
  http2_translator(http2_peer& peer, std::int32_t id) : peer_{peer}, id_{id} {}

  /// False once the client has reset the stream or closed the connection.
  bool write(std::string_view text);
  /// Ends a body that has no length, as closing the connection would.
  void finish();

private:
  enum class phase { status, fields, body, chunk_size, chunk, done };

  std::optional<std::string> take_line();
  bool advance();
  void take_head_line(const std::string& line);
  void send_fields(bool last);
  bool send_body();

  http2_peer& peer_;
  std::int32_t id_;
  std::string pending_;
  std::vector<header> fields_;
  phase phase_ = phase::status;
  std::string status_;
  std::optional<std::size_t> left_;
  bool chunked_ = false;
  bool block_begun_ = false;
  bool alive_ = true;
};

} // namespace postrider::testing
