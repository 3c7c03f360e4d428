#include "core/crypto/ed25519.hpp"

#include "core/crypto/base64.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

using namespace std::chrono_literals;

const std::chrono::sys_seconds time_of_signing{1'767'225'600s};

// RFC 8032, section 7.1, test 1.
TEST(Ed25519, HasThePublicKeyOfItsSeed) {
  const std::string seed =
      "\x9d\x61\xb1\x9d\xef\xfd\x5a\x60\xba\x84\x4a\xf4\x92\xec\x2c\xc4"
      "\x44\x49\xc5\x69\x7b\x32\x69\x19\x70\x3b\xac\x03\x1c\xae\x7f\x60";
  const auto key = ed25519_key::from_seed(seed).value();
  EXPECT_EQ(key.public_text(),
            "whpk_11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=");
  EXPECT_EQ(key.seed(), seed);
  const auto whole = "whsk_" + encode_base64(seed);
  EXPECT_EQ(ed25519_key::parse(whole)->public_text(), key.public_text());
  const auto half = *decode_base64(key.public_text().substr(5));
  EXPECT_TRUE(ed25519_key::parse("whsk_" + encode_base64(seed + half)));
  EXPECT_FALSE(ed25519_key::parse("whsk_" + encode_base64(seed + seed)));
}

TEST(Ed25519, RefusesWhatIsNoKey) {
  for (const auto* text : {"", "whsk_", "whsk_AAAA", "whsec_", "whsk_!!!!"})
    EXPECT_FALSE(ed25519_key::parse(text)) << text;
  EXPECT_FALSE(ed25519_key::from_seed("short"));
}

TEST(Ed25519, SignsWhatOnlyItsPublicKeyVerifies) {
  const auto key = ed25519_key::make();
  const auto other = ed25519_key::make();
  EXPECT_NE(key.seed(), other.seed());
  const auto signature = "v1,AAAA " + other.sign("msg_1", time_of_signing, "{}")
                         + " v1a, " + key.sign("msg_1", time_of_signing, "{}");
  const std::string at = "1767225600";
  const auto fits = [&](const ed25519_key& by, std::string_view id,
                        std::string_view time, std::string_view body) {
    return verify_ed25519(by.public_text(), id, time, signature, body);
  };
  EXPECT_TRUE(fits(key, "msg_1", at, "{}"));
  EXPECT_TRUE(fits(other, "msg_1", at, "{}"));
  EXPECT_FALSE(fits(ed25519_key::make(), "msg_1", at, "{}"));
  EXPECT_FALSE(fits(key, "msg_2", at, "{}"));
  EXPECT_FALSE(fits(key, "msg_1", "1767225601", "{}"));
  EXPECT_FALSE(fits(key, "msg_1", at, "{ }"));
  EXPECT_FALSE(verify_ed25519("whpk_AAAA", "msg_1", at, signature, "{}"));
  EXPECT_FALSE(verify_ed25519(key.seed(), "msg_1", at, signature, "{}"));
}

} // namespace
} // namespace postrider
