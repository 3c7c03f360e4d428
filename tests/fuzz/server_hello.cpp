// Only the first record decides whether a server has accepted a ticket.
#include "net/client/tls/server_hello.hpp"

#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto bytes = fuzz::text_of(data, size);
  if (!net::client::accepts_ticket(bytes))
    return 0;
  const std::size_t record = 5 + (std::size_t{data[3]} << 8 | data[4]);
  always(net::client::accepts_ticket(bytes.substr(0, record)),
         "later records do not matter");
  always(!net::client::accepts_ticket(bytes.substr(0, record - 1)),
         "the record is whole");
  return 0;
}
