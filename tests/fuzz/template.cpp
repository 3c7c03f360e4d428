// The input is a template, a line break and a payload. An accepted template
// renders valid headers and JSON, or fails with a cause.
#include "core/template/header_values.hpp"
#include "core/template/render.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const std::string_view text = fuzz::text_of(data, size);
  const auto source = text.substr(0, text.find('\n'));
  const auto parsed = api::read_json(source);
  const auto* given = std::get_if<api::json_value>(&parsed);
  if (!given)
    return 0;
  api::faults found;
  const auto stored = templates::check(*given, "", found);
  fuzz::always(stored.has_value() == found.empty(), "a refusal has a cause");
  if (!stored || stored->empty())
    return 0;
  fuzz::always(templates::restore_credentials(
                   templates::mask_credentials(*stored), *stored)
                   == stored,
               "masking loses nothing");
  const auto compiled = templates::compile(*stored);
  fuzz::always(compiled.defect.empty(), "the stored template compiles");
  event_content event;
  event.type = "order.paid";
  event.payload =
      std::make_shared<const std::string>(text.substr(source.size()));
  const auto out = templates::render(compiled, {{}, event, {}, {}});
  fuzz::always(out.error.empty() == (out.body != nullptr),
               "a body or an error");
  for (const auto& field : out.headers)
    fuzz::always(!refuse_header_value(field), "headers are valid");
  if (out.body && out.body != event.payload
      && compiled.syntax == templates::escaping::json)
    fuzz::always(
        std::holds_alternative<api::json_value>(api::read_json(*out.body)),
        "the body is JSON");
  return 0;
}
