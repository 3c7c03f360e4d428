// The fields and data of an HTTP/2 response, in any order: a status stays, and
// each header in the result is exactly one field that was sent.
//
// The input is a list of NUL-terminated words. "F" is followed by a name and a
// value, "D" by data; "H" ends a header block and "E" the stream.
#include "core/ascii.hpp"
#include "net/client/http2/response.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>
#include <vector>

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  static const net::client::response_limits limits{2048, 4096, 256};
  auto rest = fuzz::text_of(data, size);
  const auto word = [&rest] {
    const auto taken = rest.substr(0, rest.find('\0'));
    rest.remove_prefix(std::min(taken.size() + 1, rest.size()));
    return taken;
  };
  net::client::http2::response reply{limits};
  std::vector<header> sent;
  bool in_block = false;
  while (!rest.empty()) {
    const bool had_status = reply.has_status();
    const auto what = word();
    if (what == "F") {
      const auto name = word();
      const auto value = word();
      sent.push_back({std::string{name}, std::string{trim(value)}});
      reply.add_field(name, value);
      in_block = true;
    } else if (what == "H") {
      reply.end_fields();
      in_block = false;
    } else if (what == "D" && !in_block) { // nghttp2 ensures that
      reply.add_data(word());
    } else if (what == "E" && !in_block) {
      reply.end();
    }
    always(reply.has_status() || !had_status, "a status stays");
  }
  reply.cut();
  attempt_result result;
  reply.move_into(result, true);
  always(result.status || result.error != attempt_error::none,
         "a status or a reason");
  always(result.body_excerpt.size() <= limits.excerpt, "a bounded excerpt");
  for (const auto& each : result.headers)
    always(std::ranges::find(sent, each) != sent.end(), "no injected header");
  return 0;
}
