#include "net/server/wire.hpp"

#include <boost/beast/http/status.hpp>

#include <algorithm>

namespace postrider::net::server {

namespace http = boost::beast::http;

namespace {

constexpr std::size_t usual_head_size = 512;

bool may_have_body(int status) {
  return status >= 200 && status != 204 && status != 304;
}

/// A line end in a value would split the answer: it is left out.
void add_field(std::string& out, std::string_view name,
               std::string_view value) {
  out.append(name).append(": ").append(value);
  out.erase(std::remove_if(
                out.end() - std::ssize(value), out.end(),
                [](char c) { return c == '\r' || c == '\n' || c == '\0'; }),
            out.end());
  out.append("\r\n");
}

} // namespace

std::string to_bytes(const server_response& response, bool keep_alive,
                     std::string_view date, bool to_head) {
  const bool has_length = may_have_body(response.status);
  const auto body =
      has_length && !to_head ? std::string_view{response.body} : "";
  const std::string_view reason = http::obsolete_reason(
      http::int_to_status(static_cast<unsigned>(response.status)));
  std::string out;
  out.reserve(usual_head_size + body.size());
  out.append("HTTP/1.1 ").append(std::to_string(response.status));
  out.append(" ").append(reason).append("\r\n");
  add_field(out, "Date", date);
  for (const auto& [name, value] : response.headers)
    if (!same_header_name(name, "content-length")
        && !same_header_name(name, "connection"))
      add_field(out, name, value);
  if (has_length)
    add_field(out, "Content-Length", std::to_string(response.body.size()));
  add_field(out, "Connection", keep_alive ? "keep-alive" : "close");
  out.append("\r\n").append(body);
  return out;
}

} // namespace postrider::net::server
