#pragma once

#include "net/http_client.hpp"

#include <nghttp2/nghttp2.h>

#include <string>
#include <vector>

namespace postrider::net::client::http2 {

/// The header fields of a request in nghttp2's form, valid as long as this
/// object and the request. nghttp2 lower-cases the names when it copies them.
class request_fields {
public:
  explicit request_fields(const http_request& request);
  request_fields(const request_fields&) = delete;
  request_fields& operator=(const request_fields&) = delete;

  const nghttp2_nv* data() const { return fields_.data(); }
  std::size_t size() const { return fields_.size(); }

private:
  void add(std::string_view name, std::string_view value, bool indexed);

  std::string authority_;
  std::string length_;
  std::vector<nghttp2_nv> fields_;
};

} // namespace postrider::net::client::http2
