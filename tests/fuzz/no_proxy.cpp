// An accepted entry matches its own host, and only `*` matches every host.
#include "core/http/no_proxy.hpp"

#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto entry = parse_no_proxy_entry(text);
  if (!entry)
    return 0;
  const no_proxy_list list{*entry};
  always(entry->network ? exempts(list, entry->network->base, entry->port)
                        : exempts(list, entry->domain, entry->port),
         "it matches its own host");
  always(exempts(list, "!", entry->port) == (text == "*"),
         "only * matches every host");
  return 0;
}
