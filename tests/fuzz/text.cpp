// Cursors and the other short texts of strangers: total functions, and what is
// read can be written and read again (M-05).
#include "api/common/cursor.hpp"
#include "api/common/rfc3339.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/http/address.hpp"
#include "core/http/percent_encoding.hpp"
#include "core/payload_lifetime.hpp"
#include "core/retry/outcome.hpp"
#include "core/retry/retry.hpp"
#include "core/retry/retry_statuses.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using namespace std::chrono_literals;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const std::chrono::sys_seconds now{1'800'000'000s};

  if (const auto key = api::read_cursor("deliveries", text)) {
    always(api::make_cursor("deliveries", *key) == text, "one text, one key");
    always(!api::read_cursor("events", text), "a cursor is of one list");
    api::numbers_of(*key, 1);
    api::numbers_of(*key, 2);
  }
  always(api::read_cursor("events", api::make_cursor("events", text)) == text
             || text.empty(),
         "every key has a cursor");

  if (const auto pause = parse_retry_after(text, now))
    always(*pause >= 0s, "no pause ends before it begins");
  if (const auto policy = parse_retry_policy(text)) {
    always(policy->max_attempts >= 1
               && (policy->max_attempts <= 100 || policy->unlimited),
           "attempts in bounds");
    always(parse_retry_policy(canonical_retry_text(text)) == policy,
           "the canonical text is the same policy");
    for (int made = 1; made <= policy->max_attempts; ++made)
      if (const auto wait = next_wait(*policy, made, 0.999))
        always(*wait >= 0ms && *wait <= 60 * 24h, "a wait in bounds");
  }
  parse_retry_statuses(text);
  const auto accepted = parse_success_statuses(text);
  if (const auto* set = std::get_if<status_set>(&accepted))
    always(set->has(200) && set->has(299) && !set->has(199), "2xx succeeds");
  if (const auto lifetime = parse_payload_lifetime(text))
    always(parse_payload_lifetime(payload_lifetime_text(*lifetime)) == lifetime,
           "a payload lifetime reads back");
  if (const auto span = parse_duration(text))
    always(*span >= 1ms && *span <= 30 * 24h, "a duration in bounds");
  if (const auto decoded = percent_decode(text))
    always(decoded->size() <= text.size(), "decoding never grows a text");

  if (const auto bytes = decode_base64(text))
    always(decode_base64(encode_base64(*bytes)) == bytes, "the same bytes");
  if (const auto network = parse_network(text))
    always(network->contains(network->base), "a network holds its address");
  if (const auto time = api::parse_rfc3339(text))
    always(api::parse_rfc3339(api::to_rfc3339(*time)) == time,
           "the same moment");

  static const auto key = *signing_key::from_bytes(std::string(32, 'k'));
  verify_signature(key, "id", "1800000000", text, "", now, 5min);
  verify_signature(key, "id", text, "v1,AAAA", "", now, 5min);
  return 0;
}
