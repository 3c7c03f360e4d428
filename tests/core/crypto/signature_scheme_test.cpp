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

TEST(SignatureScheme, ReadsWhatAnEndpointSays) {
  EXPECT_TRUE(scheme_of("v1").usual());
  EXPECT_TRUE(scheme_of("  v1 ").usual());
  EXPECT_FALSE(scheme_of("v1 v1a").usual());
  const auto hub = scheme_of("v1 header=X-Hub-Signature-256 prefix=sha256=");
  ASSERT_TRUE(hub.other);
  EXPECT_TRUE(hub.v1);
  EXPECT_EQ(hub.other->name, "X-Hub-Signature-256");
  EXPECT_EQ(hub.other->prefix, "sha256=");
  EXPECT_FALSE(scheme_of("shop").v1);
  EXPECT_EQ(scheme_of("shop").other->name, "shopware-shop-signature");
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
                           "shop header=X-A",
                           "header=X-A header=X-B",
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
    return scheme_of(text).other->sign(two_secrets, signed_at, body);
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
    return scheme_of(text).other->sign(some, signed_at, "{}");
  };
  EXPECT_EQ(of("shop"), scheme_of("shop").other->sign({&two_secrets[1], 1},
                                                      signed_at, "{}"));
  const auto stamped = of("header=X-A stamp=s");
  EXPECT_EQ(stamped.find(",v1="), stamped.rfind(",v1="));
  some[1].expire(signed_at);
  EXPECT_EQ(of("shop"), "");
  EXPECT_EQ(of("header=X-A stamp=s"), "");
}

RC_GTEST_PROP(SignatureScheme, SurvivesAnyText, (const std::string& text)) {
  parse_signature_scheme(text);
  parse_signature_scheme("header=" + text);
}

} // namespace
} // namespace postrider
