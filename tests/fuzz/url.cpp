// An accepted URL means one place, whoever reads it, and never one that the
// guard refuses unless it is well formed (M-04).
#include "core/http/address.hpp"
#include "core/http/url.hpp"
#include "tests/fuzz/pieces.hpp"

#include <string>

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto parsed = parse_url(text);
  if (const auto* fault = std::get_if<url_fault>(&parsed)) {
    always(!fault->what.empty(), "a refusal says why");
    return 0;
  }
  const auto& one = std::get<url>(parsed);
  always(one.port != 0 && one.host.size() <= 253, "port and host in bounds");
  always(one.target.starts_with('/'), "the target begins with a slash");
  for (const char c : one.host + one.target)
    always(c > ' ' && c < 0x7f, "nothing ends a line or a word");
  const auto address = parse_ip(one.host);
  always(one.literal == address.has_value(), "an address is known as one");
  // Written again it is the same: there is one spelling for one place.
  const auto again = parse_url((one.tls ? "https://" : "http://")
                               + one.authority() + one.target);
  always(std::holds_alternative<url>(again) && std::get<url>(again) == one,
         "the same URL when it is read again");
  if (address) {
    const address_guard guard;
    const auto word = guard.refuse({*address, one.port});
    if (address->v4 && address->bytes[12] == 127)
      always(word == "loopback", "loopback is refused");
    always(parse_ip(to_string(*address)) == address, "one text, one address");
  }
  return 0;
}
