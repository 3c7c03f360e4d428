// X-Forwarded-For headers and PEM files.
#include "core/crypto/pem.hpp"
#include "core/http/client_address.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const std::string text{fuzz::text_of(data, size)};
  const auto proxy = parse_ip("10.0.0.1").value_or(ip_address{});
  const auto client = parse_ip("192.0.2.1").value_or(ip_address{});
  const auto resolve = [&](const ip_address& peer, const std::string& list) {
    const header headers[] = {{"X-Forwarded-For", list}};
    const ip_network trusted[] = {{proxy, 8}};
    return client_address(peer, headers, trusted);
  };
  always(resolve(client, text) == client, "an untrusted peer is the client");
  always(resolve(proxy, text + ", 192.0.2.1") == client,
         "a client cannot override its proxy");
  const auto found = resolve(proxy, text);
  always(parse_client_address(to_string(found)) == found,
         "the result is canonical");

  always(pem::chain_error(text) || !pem::read_chain(text).empty(),
         "an accepted chain has a certificate");
  return 0;
}
