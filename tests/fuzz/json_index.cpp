// The delivery path's JSON parser agrees with simdjson.
#include "tests/fuzz/pieces.hpp"
#include "tests/support/json_agreement.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  fuzz::always(api::parsers_agree(std::string{fuzz::text_of(data, size)}),
               "both parsers agree");
  return 0;
}
