// For any description, a source accepts what an endpoint signs, and nothing
// that was altered.
#include "sources/webhook/described_signature.hpp"
#include "sources/webhook/identity.hpp"
#include "sources/webhook/verify.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace postrider::webhook {
namespace {

std::string random_description(std::mt19937& random) {
  const auto pick = [&](const std::vector<std::string>& all) {
    return all[random() % all.size()];
  };
  const auto time = pick({"${timestamp}", "${timestamp_ms}", "${sent_at}"});
  std::vector<std::string> parts{"${body}", time, "${event_id}",
                                 pick({"", "${method}", "${url}", "${path}"})};
  std::ranges::shuffle(parts, random);
  std::string content;
  for (const auto& part : parts)
    content += part + pick({"", ".", " ", "\\n", "$:"});
  std::vector<std::string> words{
      "signed='" + content + "'",
      "id_header=I",
      pick({"", "sha1", "sha256", "sha512"}),
      pick({"", "hex", "upper_hex", "base64", "base64url"}),
      pick({"", "key=text", "key=hex", "key=base64", "key=standard"}),
      pick({"timestamp_header=T", "timestamp_header=T prefix=v1, separator=' '",
            "value=ts=" + time + ";h1=${signature} separator=;",
            "value='s=${signature}, t=" + time + "' separator=', '",
            "value='HMAC t=\"" + time + "\" s=\"${signature}\"'"})};
  std::ranges::shuffle(words, random);
  std::string out = "header=S";
  for (const auto& word : words)
    out.append(" ").append(word);
  return out;
}

TEST(SignatureProperty, ASourceAcceptsOnlyWhatWasSigned) {
  using field = signature_field;
  constexpr std::chrono::sys_seconds now{std::chrono::seconds{1'700'000'000}};
  const std::vector secrets{
      signing_key::from_plain("00ff").value_or(signing_key{}),
      signing_key::from_plain("abcd").value_or(signing_key{})};
  for (unsigned seed = 0; seed < 500; ++seed) {
    std::mt19937 random{seed};
    const auto text = random_description(random);
    SCOPED_TRACE(text);
    const settings source{
        .scheme = std::get<signature_scheme>(parse_incoming_scheme(text))};
    const auto& how = source.scheme.headers.at(0);
    std::string body(1 + random() % 200, '\0');
    std::ranges::generate(body, [&] { return static_cast<char>(random()); });
    const auto time = how.time_text(now);
    signature_values values;
    values[field::body] = body;
    values[field::event_id] = "evt_1";
    values[field::method] = "POST";
    values[field::url] = "https://h.example/in/a?b";
    values[field::path] = "/in/a?b";
    values[how.time_field] = time;
    std::vector<header> headers{{"I", "evt_1"},
                                {"S", how.sign(secrets, now, values)},
                                {"T", time},
                                {"Host", "h.example"}};
    const request in{"/in/a?b", headers, body};
    const auto check = [&](const std::string& secret, int age = 0) {
      return verify(source, {&secret, 1}, in, now + std::chrono::seconds{age});
    };
    ASSERT_EQ(check("00ff", 300), std::nullopt);
    ASSERT_EQ(identify(source, in).id, "evt_1");
    ASSERT_EQ(check("abcd").has_value(), how.separator.empty());
    ASSERT_EQ(check("00fe"), rejection::bad_signature);
    ASSERT_EQ(check("00ff", 301), rejection::stale_timestamp);
    ASSERT_EQ(check("00ff", -301), rejection::stale_timestamp);
    auto& altered = seed % 4 == 0 ? headers[0].value : body;
    altered[random() % altered.size()] ^= 1;
    ASSERT_EQ(check("00ff"), rejection::bad_signature);
  }
}

} // namespace
} // namespace postrider::webhook
