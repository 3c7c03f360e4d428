// Seeded properties of webhook verification. The signatures are made here, with
// OpenSSL's one-shot HMAC, from each provider's description of its scheme.
#include "core/crypto/base64.hpp"
#include "core/names.hpp"
#include "sources/webhook/form.hpp"
#include "sources/webhook/keys.hpp"
#include "sources/webhook/verify.hpp"
#include "sources/webhook/webhook_event.hpp"

#include <gtest/gtest.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <map>
#include <random>

namespace postrider::webhook {
namespace {

using namespace std::chrono_literals;

constexpr std::chrono::sys_seconds signed_at{1'700'000'000s};
constexpr std::array signing_providers{
    provider::github,   provider::gitlab, provider::stripe,
    provider::shopify,  provider::slack,  provider::twilio,
    provider::standard, provider::hmac,   provider::meta};

std::string openssl_hmac(const EVP_MD* hash, std::string_view key,
                         const std::string& text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> mac{};
  unsigned size = 0;
  HMAC(hash, key.data(), static_cast<int>(key.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(),
       mac.data(), &size);
  return {mac.begin(), mac.begin() + size};
}

std::string form_escape(std::string_view bytes) {
  std::string out;
  for (const char c : bytes)
    out += c == ' ' ? "+" : '%' + encode_hex({&c, 1});
  return out;
}

class webhook_property : public ::testing::TestWithParam<unsigned> {
protected:
  struct sample {
    settings source;
    std::string secret;
    std::vector<header> headers;
    std::string body;
    bool has_timestamp = false;

    std::optional<rejection> check(std::chrono::sys_seconds now) const {
      return verify(source, keys_of(source.from, secret),
                    {"/in/a", headers, body}, now);
    }
  };

  std::size_t below(std::size_t limit) { return random_() % limit; }

  std::string bytes(std::size_t max_size) {
    constexpr std::string_view common = "ab./\\ -_%&=+";
    std::string out(below(max_size + 1), '\0');
    for (auto& c : out)
      c = below(2) == 0 ? common[below(common.size())]
                        : static_cast<char>(below(256));
    return out;
  }

  void sign_twilio(sample& out) {
    std::map<std::string, std::string> fields{{"To", bytes(20)}};
    for (auto count = below(6); count > 0; --count)
      fields[bytes(6)] = bytes(20);
    std::string text = "https://h.example/in/a";
    std::vector<std::string> pairs;
    for (const auto& [name, value] : fields) {
      text += name + value;
      pairs.push_back(form_escape(name) + '=' + form_escape(value));
    }
    std::ranges::shuffle(pairs, random_);
    out.body.clear();
    for (const auto& pair : pairs)
      out.body += (out.body.empty() ? "" : "&") + pair;
    out.headers = {{"X-Twilio-Signature",
                    encode_base64(openssl_hmac(EVP_sha1(), out.secret, text))},
                   {"Host", "h.example:8443"},
                   {"Content-Type", "application/x-www-form-urlencoded"}};
  }

  /// The first header has the signature.
  sample signed_by(provider from) {
    const auto key = bytes(40) + 'k';
    sample out{{.from = from}, "whsec_" + encode_base64(key), {}, bytes(300)};
    const auto mac = [&](const std::string& prefix, std::string_view with) {
      out.has_timestamp = !prefix.empty();
      return openssl_hmac(EVP_sha256(), with, prefix + out.body);
    };
    const auto hex = [&](const std::string& prefix) {
      return encode_hex(mac(prefix, out.secret));
    };
    switch (from) {
    case provider::basic:
    case provider::token:
      ADD_FAILURE() << "they sign nothing";
      break;
    case provider::square:
    case provider::adyen:
    case provider::sendgrid:
    case provider::hubspot:
      ADD_FAILURE()
          << "their packages sign for tests/interop/providers_test.py";
      break;
    case provider::meta:
    case provider::github:
      out.headers = {{"X-Hub-Signature-256", "sha256=" + hex("")}};
      break;
    case provider::stripe:
      out.headers = {
          {"Stripe-Signature", "t=1700000000,v1=" + hex("1700000000.")}};
      break;
    case provider::shopify:
      out.headers = {
          {"X-Shopify-Hmac-Sha256", encode_base64(mac("", out.secret))}};
      break;
    case provider::slack:
      out.headers = {{"X-Slack-Signature", "v0=" + hex("v0:1700000000:")},
                     {"X-Slack-Request-Timestamp", "1700000000"}};
      break;
    case provider::twilio:
      sign_twilio(out);
      break;
    case provider::gitlab:
    case provider::standard:
      out.headers = {{"Webhook-Signature",
                      "v1," + encode_base64(mac("id.1700000000.", key))},
                     {"Webhook-Id", "id"},
                     {"Webhook-Timestamp", "1700000000"}};
      break;
    case provider::hmac:
      out.source.signature_header = "S";
      out.source.timestamp_header = "T";
      out.source.id_header = "I";
      out.source.signed_content = "{id}|{timestamp}|{body}";
      out.headers = {
          {"S", hex("7|1700000000000|")}, {"T", "1700000000000"}, {"I", "7"}};
      break;
    }
    return out;
  }

  std::mt19937 random_{GetParam()};
};

TEST_P(webhook_property, AcceptsOnlyWhatWasSigned) {
  for (const auto from : signing_providers) {
    SCOPED_TRACE(provider_names.at(static_cast<std::size_t>(from)));
    const auto good = signed_by(from);
    EXPECT_EQ(good.check(signed_at), std::nullopt);
    const auto result_after = [&](auto change) {
      auto changed = good;
      change(changed);
      return changed.check(signed_at);
    };
    const auto expect_bad = [&](auto change) {
      EXPECT_EQ(result_after(change), rejection::bad_signature);
    };
    expect_bad(
        [&](sample& s) { s.body.insert(below(s.body.size() + 1), "x"); });
    expect_bad([&](sample& s) { s.secret = signed_by(from).secret + "AAAA"; });
    expect_bad([&](sample& s) {
      auto& value = s.headers[0].value;
      value.resize(1 + below(value.size() - 3));
    });
    for (std::size_t i = 1; i < good.headers.size(); ++i)
      expect_bad([&](sample& s) { s.headers[i].value.insert(0, "1"); });
    EXPECT_EQ(result_after([](sample& s) { s.headers[0].name += "2"; }),
              rejection::missing_signature);
  }
}

TEST_P(webhook_property, ToleranceHoldsInBothDirections) {
  for (const auto from : signing_providers) {
    auto good = signed_by(from);
    good.source.tolerance = std::chrono::seconds{1 + below(1000)};
    for (const int sign : {-1, 1}) {
      const auto edge = signed_at + sign * good.source.tolerance;
      EXPECT_EQ(good.check(edge), std::nullopt);
      EXPECT_EQ(good.check(edge + sign * 1s) == rejection::stale_timestamp,
                good.has_timestamp);
    }
  }
}

TEST_P(webhook_property, FormsRoundTrip) {
  std::vector<form_field> fields(below(8));
  std::string text;
  for (auto& [name, value] : fields) {
    name = bytes(10);
    value = bytes(30);
    text += form_escape(name) + '=' + form_escape(value) + '&';
  }
  EXPECT_EQ(parse_form(text), fields);
}

TEST_P(webhook_property, AnyTypeAndIdMakeAValidEvent) {
  const auto event_of = [&](const std::string& source, const std::string& id) {
    const std::vector<header> headers{{"X-GitHub-Event", bytes(400)},
                                      {"X-GitHub-Delivery", id}};
    return to_event(
        source,
        {.from = provider::github, .type_prefix = std::string(below(3), 'p')},
        {"/", headers, ""}, "X-Postrider-");
  };
  for (int round = 0; round < 20; ++round) {
    const auto id = 'i' + bytes(round * 20) + 'd';
    const auto event = event_of("a", id);
    EXPECT_TRUE(is_event_type(event.type)) << event.type;
    EXPECT_LE(event.key.size(), 255U);
    EXPECT_FALSE(is_key(event.key)) << "a producer could use " << event.key;
    EXPECT_EQ(event.key, event_of("a", id).key);
    EXPECT_NE(event.key, event_of("b", id).key);
    EXPECT_NE(event.key, event_of("a", id + 'x').key);
    for (const auto& forwarded : event.headers)
      EXPECT_EQ(refuse_header(forwarded), std::nullopt);
  }
}

INSTANTIATE_TEST_SUITE_P(Seeds, webhook_property, ::testing::Range(0U, 25U));

} // namespace
} // namespace postrider::webhook
