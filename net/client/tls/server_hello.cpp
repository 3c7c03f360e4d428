#include "net/client/tls/server_hello.hpp"

#include <cstddef>

namespace postrider::net::client {

namespace {

/// Reads the fields of RFC 8446, section 3. One that is cut off is empty or 0,
/// and so are all that follow.
struct tls_fields {
  std::string_view bytes(std::size_t size) {
    if (size > rest.size())
      return rest = {};
    const auto field = rest.substr(0, size);
    rest.remove_prefix(size);
    return field;
  }
  std::size_t number(std::size_t size) {
    std::size_t value = 0;
    for (const char byte : bytes(size))
      value = value << 8 | static_cast<unsigned char>(byte);
    return value;
  }
  tls_fields vector(std::size_t length_size) {
    return {bytes(number(length_size))};
  }

  std::string_view rest;
};

} // namespace

bool accepts_ticket(std::string_view received) {
  constexpr std::size_t handshake_record = 22;
  constexpr std::size_t server_hello = 2;
  constexpr std::size_t pre_shared_key = 41;
  // A HelloRetryRequest is a ServerHello whose random starts like this.
  constexpr std::string_view retry_request = "\xcf\x21\xad\x74\xe5\x9a\x61\x11";

  tls_fields input{received};
  if (input.number(1) != handshake_record)
    return false;
  input.bytes(2); // version
  auto record = input.vector(2);
  if (record.number(1) != server_hello)
    return false;
  auto hello = record.vector(3);
  hello.bytes(2); // version
  if (hello.bytes(32).starts_with(retry_request))
    return false;
  hello.vector(1); // session id
  hello.bytes(3);  // cipher suite and compression
  // OpenSSL rejects this extension in earlier versions of TLS.
  for (auto extensions = hello.vector(2); !extensions.rest.empty();
       extensions.vector(2))
    if (extensions.number(2) == pre_shared_key)
      return true;
  return false;
}

} // namespace postrider::net::client
