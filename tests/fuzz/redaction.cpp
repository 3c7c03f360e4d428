// A secret is masked wherever a receiver's response has it. The first line of
// the input is the secret, and the rest is the response.
#include "core/crypto/redaction.hpp"

#include "core/text/escapes.hpp"
#include "tests/fuzz/pieces.hpp"

#include <algorithm>

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto input = fuzz::text_of(data, size);
  const auto secret = input.substr(0, input.find('\n'));
  const auto response = input.substr(secret.size());

  if (const auto plain = decode_escapes(response))
    always(plain->offsets.size() == plain->text.size() + 1
               && std::ranges::is_sorted(plain->offsets)
               && plain->offsets.back() == response.size(),
           "each decoded byte has its place");

  std::string masked{response};
  redact(masked, secret_parts(secret));
  // The mask itself is made of asterisks.
  if (secret.size() >= 4 && secret.find('*') == std::string_view::npos)
    always(masked.find(secret) == std::string::npos, "the secret is gone");
  return 0;
}
