// An accepted origin is a single CSP source, and normalizing is idempotent.
#include "core/portal/setting_values.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  std::string value;
  if (!portal::parse_frame_origin(text, value))
    always(value.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.:/*")
               == std::string::npos,
           "an origin cannot end its source or directive");
  if (!portal::parse_logo(text, value))
    always(value.starts_with("data:image/"), "a logo is an image URL");
  for (const auto parse :
       {portal::parse_frame_origin, portal::parse_color, portal::parse_name}) {
    std::string again;
    if (!parse(text, value))
      always(!parse(value, again) && again == value, "a result is normalized");
  }
  if (!portal::parse_base_url(text, value))
    always(value.find_first_of("?# ") == std::string::npos
               && !value.ends_with('/'),
           "a path can be appended to a base URL");
  return 0;
}
