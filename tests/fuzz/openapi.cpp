// The input is an OpenAPI document, as `eventType.importOpenapi` receives it.
#include "api/svix/openapi_import.hpp"
#include "core/json/json_text.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

namespace {

bool is_json(std::string_view text) {
  return std::holds_alternative<api::json_value>(api::read_json(text));
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto document = fuzz::text_of(data, size);
  if (!is_json(document))
    return 0;
  api::faults errors;
  const auto webhooks = api::svix::webhooks_of(document, errors);
  fuzz::always(!webhooks.empty() || !errors.empty(), "a refusal says why");
  for (const auto& [name, body] : webhooks)
    fuzz::always(is_json(body), "an imported event type is JSON");
  return 0;
}
