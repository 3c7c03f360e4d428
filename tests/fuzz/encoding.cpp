// Decoding a text file does not depend on how it is split into chunks.
#include "core/text/text_decoder.hpp"
#include "core/utf8.hpp"
#include "tests/fuzz/pieces.hpp"

#include <utility>

namespace {

std::pair<bool, std::string> decode(std::string_view bytes, std::size_t step) {
  postrider::text_decoder decoder;
  std::string text;
  bool valid = true;
  for (std::size_t at = 0; valid && at < bytes.size(); at += step)
    valid = decoder.decode(bytes.substr(at, step), text);
  valid = valid && decoder.decode({}, text);
  return {valid, text};
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  using namespace postrider;
  const auto bytes = fuzz::text_of(data, size);
  const auto whole = decode(bytes, size);
  fuzz::always(whole == decode(bytes, 1), "chunk sizes do not matter");
  const auto& text = whole.second;
  fuzz::always(text == bytes || find_invalid_utf8(text) == std::string::npos,
               "converted text is valid UTF-8");
  const auto clean = remove_byte_order_marks(text);
  fuzz::always(remove_byte_order_marks(clean) == clean, "no mark remains");
  return 0;
}
