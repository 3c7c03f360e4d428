// A URL gets the SSRF rules for brokers exactly if its scheme is a broker's,
// and its origin names the same servers without the path.
#include "core/destination.hpp"
#include "core/amqp_options.hpp"
#include "core/http/url_credentials.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;
using fuzz::always;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  const auto text = fuzz::text_of(data, size);
  const auto parsed = parse_destination(text);
  const auto* where = std::get_if<destination_url>(&parsed);
  std::string bare{text};
  const auto taken = take_credentials(bare);
  if (const auto* auth = std::get_if<auth_members>(&taken))
    always(!refuse_auth(*auth) && auth->empty() == (bare == text),
           "what is removed is valid authentication");
  always(where == nullptr || bare == text, "a valid destination is unchanged");
  auto twice = bare;
  take_credentials(twice);
  always(twice == bare, "no credentials remain");
  take_amqp_options(twice);
  always(twice == bare || twice.find('?') == std::string::npos,
         "a converted DSN has no query");
  always(where == nullptr || twice == text, "only a query is converted");
  if (!where)
    return 0;
  always(where->kind == kind_of_url(text), "the scheme decides the kind");
  auto expected = where->servers;
  always(!expected.empty() && expected.size() <= max_bootstrap_servers,
         "the number of servers is in bounds");
  for (auto& server : expected) {
    always(server.broker == (where->kind != target_kind::http),
           "only a broker gets the broker allowlist");
    server.target = "/";
  }
  const auto origin = parse_destination(origin_of(text));
  const auto* again = std::get_if<destination_url>(&origin);
  always(again != nullptr && again->servers == expected,
         "the origin has the same servers and no path");
  return 0;
}
