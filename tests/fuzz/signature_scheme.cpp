// Every accepted scheme covers the body and writes a valid header, and no
// request verifies without the secret. An input is a scheme and a header value,
// one per line.
#include "core/http/header_lines.hpp"
#include "sources/webhook/described_signature.hpp"
#include "sources/webhook/header_values.hpp"
#include "sources/webhook/verify.hpp"
#include "tests/fuzz/pieces.hpp"

using namespace postrider;

namespace {

void check_signing(const header_signature& how) {
  const auto key = signing_key::from_plain("abcd").value_or(signing_key{});
  const auto sign = [&](std::string_view body) {
    signature_values values;
    values[signature_field::body] = body;
    return how.sign({&key, 1}, {}, values);
  };
  fuzz::always(sign("a") != sign("b"), "the body is covered");
  header_lines lines;
  lines.add(how.name, sign("a"));
  fuzz::always(lines.fault().empty(), "the header can be sent");
}

void check_verifying(const signature_scheme& scheme, std::string_view value) {
  const std::vector<header> headers{
      {scheme.headers.at(0).name, std::string{value}}};
  const std::string key = "abcd";
  // With the value as the body, a signature would have to cover itself.
  fuzz::always(
      webhook::verify({.scheme = scheme}, {&key, 1}, {"/", headers, value}, {})
          .has_value(),
      "it is not verified");
}

} // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data,
                                      std::size_t size) {
  auto rest = fuzz::text_of(data, size);
  const auto text = canonical_signature(webhook::take_until(rest, '\n'));
  fuzz::always(canonical_signature(text) == text, "the stored form is stable");
  const auto outgoing = parse_signature_scheme(text);
  if (const auto* scheme = std::get_if<signature_scheme>(&outgoing))
    for (const auto& how : scheme->headers)
      check_signing(how);
  const auto incoming = webhook::parse_incoming_scheme(text);
  if (const auto* scheme = std::get_if<signature_scheme>(&incoming))
    check_verifying(*scheme, rest);
  return 0;
}
