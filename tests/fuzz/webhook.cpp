// No request verifies without the secret, and every request makes a valid
// event. An input is the target, header lines, an empty line and the body.
#include "core/names.hpp"
#include "sources/webhook/form.hpp"
#include "sources/webhook/header_values.hpp"
#include "sources/webhook/reply.hpp"
#include "sources/webhook/verify.hpp"
#include "sources/webhook/webhook_event.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

namespace {

void check_provider(webhook::provider from, const webhook::request& in) {
  const webhook::settings source{.from = from,
                                 .forward_headers = {"X-Extra"},
                                 .signature_header = "X-Signature",
                                 .timestamp_header = "X-Time",
                                 .signed_content = "{timestamp}.{body}"};
  // No header value can contain it, and its base64 is too long to be guessed.
  const std::string key = "a\nsecret";
  fuzz::always(webhook::verify(source, {&key, 1}, in, {}).has_value(),
               "it is not verified");
  webhook::handshake_reply(source, key, in, true);
  const auto event = webhook::to_event("a", source, in, "X-Postrider-");
  fuzz::always(is_event_type(event.type), "the type is valid");
  fuzz::always(event.key.size() <= 255, "the key fits");
  for (const auto& one : event.headers)
    fuzz::always(!refuse_header(one), "a forwarded header can be sent");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  auto text = fuzz::text_of(data, size);
  const auto target = webhook::take_until(text, '\n');
  std::vector<header> headers;
  for (std::string_view line;
       !(line = webhook::take_until(text, '\n')).empty();) {
    const auto name = webhook::take_until(line, ':');
    headers.push_back({std::string{name}, std::string{line}});
    webhook::parse_unix_time(line);
  }
  for (std::size_t i = 0; i < webhook::provider_names.size(); ++i)
    check_provider(static_cast<webhook::provider>(i), {target, headers, text});
  if (const auto fields = webhook::parse_form(text); fields && !fields->empty())
    fuzz::always(webhook::form_value(text, fields->front().first)
                     == fields->front().second,
                 "both form readers agree");
  return 0;
}
