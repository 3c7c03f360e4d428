#include "net/client/http1/request_head.hpp"

#include "core/ascii.hpp"
#include "core/crypto/base64.hpp"

#include <algorithm>

namespace postrider::net::client {

namespace {

/// The proxy would take an endpoint's Proxy-Authorization for the node's.
void append_for_proxy(std::string_view lines, std::string& into) {
  while (!lines.empty()) {
    const auto line = lines.substr(0, lines.find('\n') + 1);
    lines.remove_prefix(line.size());
    if (!same_header_name(line.substr(0, line.find(':')),
                          "proxy-authorization"))
      into += line;
  }
}

void lower_header_names(std::string& head) {
  bool in_name = false;
  for (char& c : head) {
    in_name = c == '\n' || (in_name && c != ':');
    if (in_name)
      c = ascii_lower(c);
  }
}

} // namespace

std::optional<std::string> refuse_request(const http_request& request) {
  const auto& target = request.target;
  if (target.port == 0 || target.host.empty() || !target.target.starts_with('/')
      || std::any_of(target.target.begin(), target.target.end(),
                     [](char c) { return c <= ' ' || c == 0x7f; }))
    return "invalid request URL";
  if (!request.headers.fault().empty())
    return request.headers.fault();
  return std::nullopt;
}

void write_request_head(const http_request& request, std::string& into,
                        const head_style& style) {
  into.assign(request.method);
  into += ' ';
  if (style.absolute)
    into.append("http://").append(request.target.authority());
  into += request.target.target;
  into += " HTTP/1.1\r\nHost: ";
  into += request.target.authority();
  into += "\r\n";
  if (style.absolute) {
    append_proxy_authorization(style.proxy_credentials, into);
    append_for_proxy(request.headers.text(), into);
  } else {
    into += request.headers.text();
  }
  into += "Content-Length: ";
  into += std::to_string(request.body ? request.body->size() : 0);
  into += "\r\n\r\n";
  if (style.lower_case)
    lower_header_names(into);
}

void append_proxy_authorization(std::string_view credentials,
                                std::string& into) {
  if (!credentials.empty())
    into += "Proxy-Authorization: Basic " + encode_base64(credentials) + "\r\n";
}

} // namespace postrider::net::client
