#include "net/client/origin.hpp"

#include "net/client/exchange.hpp"

#include <functional>
#include <string_view>

namespace postrider::net::client {

namespace {

template <class Place>
std::size_t hash_place(const Place& where) {
  const std::size_t port = where.port;
  return 31 * std::hash<std::string_view>{}(where.host)
         + (port * 2 + (where.tls ? 1 : 0)) * 0x9e3779b97f4aU;
}

/// Many endpoints can have one host, each with certificates of its own.
std::size_t hash_certificates(std::string_view identity,
                              std::string_view authorities) {
  if (identity.empty() && authorities.empty())
    return 0;
  const std::hash<std::string_view> hash;
  return 31 * hash(identity) + hash(authorities);
}

template <class Place>
bool same_place(const Place& a, const origin& b) {
  return a.port == b.port && a.tls == b.tls && a.broker == b.broker
         && a.host == b.host;
}

} // namespace

origin origin_of(const http_request& request) {
  const auto& target = request.target;
  return {.tls = target.tls,
          .host = target.host,
          .port = target.port,
          .identity = std::string{identity_of(request)},
          .authorities = std::string{authorities_of(request)},
          .broker = target.broker,
          .http2 = request.http2};
}

std::size_t by_origin::operator()(const origin& where) const {
  return hash_place(where)
         + hash_certificates(where.identity, where.authorities);
}

std::size_t by_origin::operator()(const http_request& whose) const {
  return hash_place(whose.target)
         + hash_certificates(identity_of(whose), authorities_of(whose));
}

bool by_origin::operator()(const origin& a, const origin& b) const {
  return same_place(a, b) && a.http2 == b.http2 && a.identity == b.identity
         && a.authorities == b.authorities;
}

bool by_origin::operator()(const http_request& a, const origin& b) const {
  return same_place(a.target, b) && a.http2 == b.http2
         && identity_of(a) == b.identity && authorities_of(a) == b.authorities;
}

} // namespace postrider::net::client
