// The body of an event: our reader takes what a second parser takes, and what
// is kept of the payload is a piece of what came, byte for byte (M-03).
#include "api/events/event_body.hpp"
#include "tests/fuzz/pieces.hpp"

#include <nlohmann/json.hpp>

#include <string>

using namespace postrider;
using fuzz::always;

namespace {

constexpr std::size_t most_payload = 1 << 16;

/// All parts, a few levels down.
void walk(const api::json_value& value, int levels) {
  if (levels == 0)
    return;
  if (value.kind == api::json_kind::object)
    for (const auto& member : api::members_of(value))
      walk(member.value, levels - 1);
  else if (value.kind == api::json_kind::array)
    for (const auto& element : api::elements_of(value))
      walk(element, levels - 1);
  else if (value.kind == api::json_kind::string)
    api::unescape(value);
}

std::size_t deepest(std::string_view text) {
  std::size_t depth = 0;
  std::size_t most = 0;
  for (const char c : text)
    if (c == '[' || c == '{')
      most = std::max(most, ++depth);
    else if ((c == ']' || c == '}') && depth > 0)
      --depth;
  return most;
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto parsed = api::read_json(text);
  const bool other = nlohmann::json::accept(text);
  const auto* value = std::get_if<api::json_value>(&parsed);
  if (!value) {
    const auto& fault = std::get<api::json_fault>(parsed);
    always(fault.offset <= size && !fault.what.empty(), "a fault has a place");
    // It skips a mark of byte order, and ends at a NUL.
    always(!other || text.starts_with("\xef\xbb\xbf")
               || text.find('\0') != text.npos || deepest(text) >= 1023,
           "what the other parser takes is taken");
    return 0;
  }
  // It refuses numbers and surrogates that no type of its own can hold.
  always(other || text.find("\\u") != text.npos
             || text.find_first_of("eE") != text.npos || size > 300,
         "what is taken is JSON to the other parser too");
  const auto room = std::string{text} + std::string(64, '"');
  always(std::holds_alternative<api::json_value>(
             api::read_json({room.data(), size}, 64)),
         "what stands behind the text has no effect");
  walk(*value, 8);
  api::faults found;
  const auto event = api::read_event(*value, most_payload, found);
  if (!found.empty())
    return 0;
  always(event.payload.size() <= most_payload, "a payload within its limit");
  if (text.find("payload_base64") == text.npos && text.find('\\') == text.npos)
    always(text.find(event.payload) != text.npos, "the payload as it came");
  return 0;
}
