#include "net/server/wire.hpp"

#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/http/serializer.hpp>

#include <utility>

namespace postrider::net::server {

namespace http = boost::beast::http;

namespace {

bool may_have_body(int status) {
  return status >= 200 && status != 204 && status != 304;
}

/// A line end in a value would split the answer: it is left out.
std::string one_line(std::string value) {
  std::erase_if(value,
                [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
  return value;
}

} // namespace

message to_message(server_response response, bool keep_alive,
                   std::string_view date, bool to_head) {
  message out;
  out.result(static_cast<unsigned>(response.status));
  out.set(http::field::date, date);
  for (auto& [name, value] : response.headers)
    out.insert(name, one_line(std::move(value)));
  if (may_have_body(response.status)) {
    out.content_length(response.body.size());
    if (!to_head)
      out.body() = std::move(response.body);
  }
  out.set(http::field::connection, keep_alive ? "keep-alive" : "close");
  return out;
}

std::string to_bytes(message& response) {
  std::string out;
  http::response_serializer<message::body_type> serializer{response};
  boost::system::error_code error;
  while (!error && !serializer.is_done())
    serializer.next(error, [&](auto&, const auto& buffers) {
      const auto part = boost::beast::buffers_to_string(buffers);
      out += part;
      serializer.consume(part.size());
    });
  return out;
}

} // namespace postrider::net::server
