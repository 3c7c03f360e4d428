// CA certificates are rejected with an error, or give text that reads the same.
#include "core/crypto/ca_bundle.hpp"

#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto read = read_ca_bundle(fuzz::text_of(data, size), "a");
  if (const auto* error = std::get_if<std::string>(&read)) {
    fuzz::always(!error->empty(), "an error has a text");
    return 0;
  }
  const auto& bundle = std::get<ca_bundle>(read);
  const auto again = read_ca_bundle(bundle.pem, "a");
  const auto* same = std::get_if<ca_bundle>(&again);
  fuzz::always(same != nullptr && same->pem == bundle.pem,
               "the canonical form is stable");
  return 0;
}
