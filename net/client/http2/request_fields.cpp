#include "net/client/http2/request_fields.hpp"

#include "core/ascii.hpp"

#include <algorithm>
#include <initializer_list>

namespace postrider::net::client::http2 {

namespace {

constexpr std::size_t usual_field_count = 20;

bool is_one_of(std::string_view name,
               std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(names, [name](std::string_view each) {
    return each.size() == name.size() && same_header_name(each, name);
  });
}

/// `header_lines` has rejected the other ones.
bool is_connection_specific(std::string_view name) {
  return is_one_of(name,
                   {"keep-alive", "proxy-connection", "te", "http2-settings"});
}

/// Tenants share connections and any custom header may be a credential, so
/// only these enter the compression table.
bool is_public(std::string_view name) {
  return is_one_of(name, {"content-type", "user-agent", "accept"});
}

std::uint8_t* bytes_of(std::string_view text) {
  // nghttp2 only reads them.
  return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
}

} // namespace

request_fields::request_fields(const http_request& request)
    : authority_{request.target.authority()},
      length_{std::to_string(request.body ? request.body->size() : 0)} {
  fields_.reserve(usual_field_count);
  add(":method", request.method, true);
  add(":scheme", "https", true);
  add(":authority", authority_, true);
  add(":path", request.target.target, false);
  for (auto rest = request.headers.text(); !rest.empty();) {
    const auto line = rest.substr(0, rest.find('\r'));
    rest.remove_prefix(line.size() + 2);
    const auto name = line.substr(0, line.find(':'));
    if (!is_connection_specific(name))
      add(name, trim(line.substr(name.size() + 1)), is_public(name));
  }
  add("content-length", length_, false);
}

void request_fields::add(std::string_view name, std::string_view value,
                         bool indexed) {
  const std::uint8_t flags =
      indexed ? NGHTTP2_NV_FLAG_NONE : NGHTTP2_NV_FLAG_NO_INDEX;
  fields_.push_back(
      {bytes_of(name), bytes_of(value), name.size(), value.size(), flags});
}

} // namespace postrider::net::client::http2
