#pragma once

#include "net/http_client.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::net::client {

/// Why a request must not go out: a byte that would end a line, or a field
/// that is ours to write. Rows are checked when they are written, but a row
/// can be planted (HDR-01).
std::optional<std::string> refuse_request(const http_request& request);

struct head_style {
  bool lower_case = false; ///< of header names, as in HTTP/2
  /// For a forward proxy: the whole URL, and no Proxy-Authorization but ours.
  bool absolute = false;
  std::string_view proxy_credentials = {}; ///< only sent if `absolute`
};

/// Replaces `into` by the request line and the header fields, with Host and
/// Content-Length, up to the blank line.
void write_request_head(const http_request& request, std::string& into,
                        const head_style& style = {});

/// Appends the header line for `user:password`, unless that is empty.
void append_proxy_authorization(std::string_view credentials,
                                std::string& into);

} // namespace postrider::net::client
