// The scanner for very large texts agrees with simdjson, and the cursor stays
// within a text that is not JSON.
#include "core/json/json_scan.hpp"

#include "core/json/json_parts.hpp"
#include "tests/fuzz/pieces.hpp"

#include <simdjson.h>

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  if (text.empty())
    return 0;
  if (simdjson::validate_utf8(text.data(), text.size()))
    always(!api::scan_json(std::string{text})
               == std::holds_alternative<api::json_value>(api::read_json(text)),
           "both parsers agree");

  const auto check = [&](const api::json_value& part) {
    always(part.text.data() > text.data()
               && part.text.data() + part.text.size() <= text.data() + size,
           "a part lies within the text");
  };
  for (const auto& element : api::first_elements(text, size))
    check(element);
  api::json_cursor members{text};
  while (const auto member = members.next_member())
    check(member->value);
  return 0;
}
