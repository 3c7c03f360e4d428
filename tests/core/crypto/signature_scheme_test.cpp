#include "core/crypto/signature_scheme.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

signature_scheme scheme_of(std::string_view text) {
  auto read = parse_signature_scheme(text);
  if (const auto* what = std::get_if<std::string>(&read)) {
    ADD_FAILURE() << text << ": " << *what;
    return {};
  }
  return std::get<signature_scheme>(read);
}

/// Why it is refused; empty when it is not.
std::string scheme_refusal(std::string_view text) {
  const auto read = parse_signature_scheme(text);
  const auto* what = std::get_if<std::string>(&read);
  return what ? *what : "";
}

const std::vector<signing_key> two_secrets{
    *signing_key::from_plain("Jefe-of-sixteen-bytes"),
    *signing_key::from_plain("an-older-secret-of-it")};
const std::chrono::sys_seconds signed_at{1'767'225'600s};

std::string header_value(std::string_view text,
                         std::span<const signing_key> keys,
                         std::string_view body) {
  const auto how = scheme_of(text).headers.at(0);
  const auto time = how.time_text(signed_at);
  signature_values values;
  values[signature_field::body] = body;
  values[how.time_field] = time;
  return how.sign(keys, signed_at, values);
}

TEST(SignatureScheme, ReadsWhatAnEndpointSays) {
  EXPECT_TRUE(scheme_of("v1").usual());
  EXPECT_TRUE(scheme_of("  v1 ").usual());
  EXPECT_FALSE(scheme_of("v1 v1a").usual());
  const auto hub = scheme_of("v1 header=X-Hub-Signature-256 prefix=sha256=");
  ASSERT_EQ(hub.headers.size(), 1U);
  EXPECT_TRUE(hub.v1);
  EXPECT_EQ(hub.headers[0].name, "X-Hub-Signature-256");
  EXPECT_FALSE(scheme_of("shop").v1);
  EXPECT_TRUE(scheme_of("shop").signs_in("shopware-shop-signature"));
}

TEST(SignatureScheme, RefusesWhatCantBeMeant) {
  for (const auto* text : {"",
                           " ",
                           "v2",
                           "v1 v1",
                           "sha512",
                           "v1 sha512",
                           "header=",
                           "header=Host",
                           "header=webhook-signature",
                           "header=X-Postrider-Sign",
                           "header=a:b",
                           "shop shop",
                           "header=X-A header=x-a",
                           "header=X-A hex base64",
                           "header=X-A sha256 sha512",
                           "header=X-A stamp=m",
                           "header=X-A fast",
                           "header=X-A stamp=s prefix=x",
                           "header=X-A\tsha512",
                           "header=X-\xc3\xa4",
                           "header=X-A\r\nX-B:"})
    EXPECT_NE(scheme_refusal(text), "") << text;
  EXPECT_NE(scheme_refusal("v2").find("use v1"), std::string::npos)
      << scheme_refusal("v2");
  EXPECT_NE(scheme_refusal("header=X-A prefix=" + std::string(65, 'x')), "");
}

// Made by `printf '{"a":1}' | openssl dgst -sha256 -hmac …` and its like.
TEST(SignatureScheme, SignsTheBodyInEachForm) {
  const std::string body = R"({"a":1})";
  const auto of = [&](std::string_view text) {
    return header_value(text, two_secrets, body);
  };
  EXPECT_EQ(of("shop"),
            "c38a8bfdda7983deca861923491b8421ba289e6abcec4e946a49a126ffffe893");
  EXPECT_EQ(of("header=X-A prefix=sha256="),
            "sha256="
            "c38a8bfdda7983deca861923491b8421ba289e6abcec4e946a49a126ffffe893");
  EXPECT_EQ(of("header=X-A base64"),
            "w4qL/dp5g97KhhkjSRuEIboonmq87E6UakmhJv//6JM=");
  EXPECT_EQ(of("header=X-A sha512"),
            "adb6d1cc9e264b04d5bab624fe8dd0ecd2961e1fdd2c3667544563af63d985420a"
            "66b9f32b65c5b063cb3764229b54e2ad94716d903d104ac852dad76fe3d035");
  EXPECT_EQ(
      of("header=X-A stamp=s"),
      "t=1767225600,v1="
      "fb17a29ea4783d0caecd75cd28d24ac3fe5ebbc64d58d2f87fcbbd9f3240f37a,v1="
      "1e72d53c90ef0692aeaf3db665456e550567205ae72a0a82b0773fc244b898c8");
  EXPECT_EQ(
      of("header=X-A stamp=ms"),
      "t=1767225600000,v1="
      "5c7e0bd5ac3e6d0647ac8a0ae143f8f4f12538cea9907cd196bde8e46044ffc7,v1="
      "18bc62053dab61f81b0efb98f2739330ef42035f84ba902a531dff3ba967a469");
}

TEST(SignatureScheme, LeavesOutWhatHasExpired) {
  auto some = two_secrets;
  some[0].expire(signed_at);
  const auto of = [&](std::string_view text) {
    return header_value(text, some, "{}");
  };
  EXPECT_EQ(of("shop"), header_value("shop", {&two_secrets[1], 1}, "{}"));
  const auto stamped = of("header=X-A stamp=s");
  EXPECT_EQ(stamped.find(",v1="), stamped.rfind(",v1="));
  some[1].expire(signed_at);
  EXPECT_EQ(of("shop"), "");
  EXPECT_EQ(of("header=X-A stamp=s"), "");
}

TEST(SignatureScheme, NamesTheMistakeInADescription) {
  for (const auto& [text, cause] :
       std::vector<std::pair<std::string, std::string>>{
           {"signed=${timestamp}", "needs ${body}"},
           {"signed=${body}${body}", "${body} twice"},
           {"signed=${body}${signature}", "cannot have ${signature}"},
           {"signed=${payload}", "unknown placeholder ${payload}"},
           {"signed=${body", "closing }"},
           {"signed='${body}", "closing quote"},
           {"signed=${body}" + std::string(250, '.'), "256 bytes"},
           {"value=x", "needs ${signature}"},
           {"value=HMAC ${signature}", "Quote"},
           {"value=${signature}${body}", "cannot have ${body}"},
           {"value=${signature}\\nX:", "line feed"},
           {"value=${signature} prefix=a", "not both"},
           {"stamp=ms signed=${timestamp}${body}", "cannot use both"},
           {"stamp=s rotation=oldest", "every secret"},
           {"separator=a", "separator="},
           {"timestamp_header=Host", "set by Postrider"},
           {"id_header=x-a", "twice"},
           {"svix sha1", "svix have none"},
           {"github slack shop stripe", "at most 4"}}) {
    const auto refusal = scheme_refusal("header=X-A " + text);
    EXPECT_NE(refusal.find(cause), refusal.npos) << text << ": " << refusal;
  }
}

TEST(SignatureScheme, APrefixIsNotAPattern) {
  EXPECT_EQ(header_value(R"(shop prefix="${body}\n)", two_secrets, ""),
            R"("${body}\n)" + header_value("shop", two_secrets, ""));
}

TEST(SignatureScheme, KnowsWhatOlderNodesRead) {
  for (const auto* text : {"v1 v1a", "shop sha512 base64 prefix='",
                           "header=A v1 hex sha256 prefix= stamp=ms"})
    EXPECT_FALSE(scheme_of(text).needs_feature) << text;
  for (const auto* text : {"svix", "github", "shop sha1", "shop header=A",
                           "shop stamp='s'", "shop key=text"})
    EXPECT_TRUE(scheme_of(text).needs_feature) << text;
}

TEST(SignatureScheme, KeepsTheCaseOfWhatIsSent) {
  EXPECT_EQ(
      canonical_signature("V1 Header=X-A KEY=Hex Value='A B${signature}'"),
      "v1 header=X-A key=hex value='A B${signature}'");
}

RC_GTEST_PROP(SignatureScheme, SurvivesAnyText, (const std::string& text)) {
  parse_signature_scheme(text);
  parse_signature_scheme("header=" + text);
}

} // namespace
} // namespace postrider
