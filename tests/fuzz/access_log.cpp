// nginx's access log: each complete line counts once, wherever a read ends.
#include "bench/load/scenarios/https/access_log.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>
#include <array>
#include <limits>

using namespace postrider;
using fuzz::always;

namespace {

auto counts_of(const app::access_log& log) {
  const auto& all = log.totals();
  return std::array{all.arrived,       all.unique,
                    all.duplicates,    all.inversions,
                    all.retries,       all.foreign,
                    all.turned_away,   log.tls().handshakes,
                    log.tls().resumed, log.tls().http2_requests};
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  // The ledger takes a bit for each id above the base.
  constexpr auto base = std::numeric_limits<std::int64_t>::max() - 1'000'000;
  const auto text = fuzz::text_of(data, size);
  app::access_log whole{4, base};
  whole.read(text);
  app::access_log parts{4, base};
  parts.read(text.substr(0, fuzz::split_of(text)));
  parts.read(text.substr(fuzz::split_of(text)));
  always(counts_of(whole) == counts_of(parts), "a split changes nothing");
  always(whole.totals().arrived + whole.totals().foreign
             == static_cast<std::uint64_t>(std::ranges::count(text, '\n')),
         "each line counts once");
  return 0;
}
