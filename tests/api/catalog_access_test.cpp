#include "core/crypto/base64.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/endpoint_extras.hpp"
#include "store/queue/reader.hpp"
#include "tests/api/keyed_catalog.hpp"
#include "tests/support/certificates.hpp"

#include <fstream>
#include <iterator>

namespace postrider {
namespace {

std::string content_of(const std::string& file) {
  std::ifstream in{file};
  return {std::istreambuf_iterator<char>{in}, {}};
}

/// How endpoints are signed for and how their receivers know us.
class api_catalog_access : public keyed_catalog {
protected:
  testing::raw_answer patch(const std::string& path,
                            const nlohmann::json& body) {
    return call("PATCH", path, body.dump(), as_json);
  }
  /// What the nodes make of the last endpoint.
  endpoint_ptr last() {
    store::reader in{url_};
    in.use_secret_key(std::string(32, 'k'));
    return in.endpoints_since(0, 1'000).back();
  }
  /// Whether a text stands anywhere in the tables of endpoints (L-06).
  bool is_stored(const std::string& text) {
    testing::sql db{url_};
    return db.one("select exists (select from postrider.endpoint e where "
                  "e::text like '%"
                  + text
                  + "%') or exists (select from "
                    "postrider.endpoint_secret s where position(convert_to('"
                  + text + "', 'UTF8') in s.sealed) > 0)")
           == "t";
  }
  static std::string fault(const testing::raw_answer& answer) {
    const auto first = json_of(answer, 422).at("errors").at(0);
    return first.at("pointer").get<std::string>() + " "
           + first.at("code").get<std::string>();
  }
};

TEST_F(api_catalog_access, ShowsTheSecretsToWhoMayManage) {
  const auto path = add_endpoint();
  const auto rotated = json_of(post(path + "/secret/rotate"));
  const auto shown = json_of(get(path + "/secret"));
  EXPECT_EQ(shown.at("secret"), rotated.at("secret"));
  ASSERT_EQ(shown.at("secrets").size(), 2U);
  EXPECT_EQ(shown.at("secrets")[0].at("secret"), rotated.at("secret"));
  EXPECT_TRUE(shown.at("secrets")[1].at("expires_at").is_string());
  EXPECT_EQ(get("/v1/endpoints/ep_1/secret").status, 404);
  const std::string reader = make_key("\"read\"").at("key");
  EXPECT_EQ(with(reader, "GET", path + "/secret").status, 403);
  EXPECT_EQ(with(reader, "GET", path).status, 200);
}

TEST_F(api_catalog_access, MakesAPairOfKeysForWhoSignsByV1a) {
  const auto path = add_endpoint();
  EXPECT_EQ(get(path + "/public-key").status, 404);
  EXPECT_FALSE(last()->extras) << "who has none pays for none";
  const auto changed = json_of(patch(path, {{"signature", "v1 v1a"}}));
  EXPECT_EQ(changed.at("signature"), "v1 v1a");
  const auto first = json_of(get(path + "/public-key"));
  ASSERT_EQ(last()->extras->asymmetric.size(), 1U);
  EXPECT_EQ(first.at("public_key"),
            last()->extras->asymmetric[0].public_text());
  // The same pair stays until it is rotated.
  patch(path, {{"signature", "v1"}});
  patch(path, {{"signature", "v1a v1"}});
  EXPECT_EQ(json_of(get(path + "/public-key")), first);
  const auto own = ed25519_key::make();
  const auto rotated =
      json_of(post(path + "/secret/rotate",
                   R"({"scheme":"v1a","grace_seconds":60,"secret":"whsk_)"
                       + encode_base64(own.seed()) + "\"}"));
  EXPECT_EQ(rotated.at("public_key"), own.public_text());
  EXPECT_EQ(json_of(get(path + "/public-key")).at("public_keys").size(), 2U);
  EXPECT_EQ(last()->extras->asymmetric.size(), 2U);
  EXPECT_EQ(last()->keys.size(), 1U) << "the others are not touched";
  EXPECT_EQ(fault(post(path + "/secret/rotate",
                       R"({"scheme":"v1a","secret":"whsec_AAAA"})")),
            "/secret bad_secret");
  EXPECT_EQ(fault(patch(path, {{"signature", "v2"}})),
            "/signature bad_signature");
  EXPECT_EQ(fault(patch(path, {{"signature", "header=X-Postrider-A"}})),
            "/signature bad_signature");
}

// S1: the secret that an app shares with its shop already.
TEST_F(api_catalog_access, TakesATextAsTheSecretOfAHeaderOfItsOwn) {
  const std::string own = "my-old-app-secret";
  EXPECT_EQ(fault(post("/v1/endpoints",
                       R"({"tenant":"acme","types":["*"],"secret":")" + own
                           + R"(","url":"https://h.example/"})")),
            "/secret bad_secret");
  const auto path =
      add_endpoint(R"(,"signature":"shop","secret":")" + own + "\"");
  EXPECT_EQ(json_of(get(path + "/secret")).at("secret"), own);
  EXPECT_EQ(last()->keys.at(0).bytes(), own);
  EXPECT_FALSE(is_stored(own));
  const auto plain = add_endpoint();
  EXPECT_EQ(
      fault(post(plain + "/secret/rotate", R"({"secret":")" + own + "\"}")),
      "/secret bad_secret");
}

// L-06, SIG-11
TEST_F(api_catalog_access, KeepsCredentialsSealedAndShowsNone) {
  const auto path = add_endpoint(
      R"(,"auth":{"type":"basic","username":"us","password":"MARK-1"},)"
      R"("headers":{"X-Api-Key":"MARK-2","X-Plain":"seen"})");
  auto shown = json_of(get(path));
  EXPECT_EQ(shown.at("auth").at("password"), "********");
  EXPECT_EQ(shown.at("auth").at("username"), "us");
  for (const auto* secret : {"MARK-1", "MARK-2"}) {
    EXPECT_FALSE(is_stored(secret)) << secret;
    EXPECT_EQ(get(path).body.find(secret), std::string::npos);
  }
  EXPECT_TRUE(is_stored("seen")) << "or the question is wrong";
  const auto in_use = [&] {
    const auto now = last();
    std::string out = now->extras ? now->extras->authorization : "";
    for (const auto& [name, value] : now->headers)
      out += " " + name + "=" + value;
    return out;
  };
  const auto before = in_use();
  EXPECT_EQ(before, "Basic dXM6TUFSSy0x X-Api-Key=MARK-2 X-Plain=seen");
  // Given back as it was shown it stays as it is.
  shown["headers"]["X-More"] = "1";
  EXPECT_EQ(
      patch(path, {{"auth", shown["auth"]}, {"headers", shown["headers"]}})
          .status,
      200);
  EXPECT_EQ(in_use(), "Basic dXM6TUFSSy0x X-Api-Key=MARK-2 X-More=1 "
                      "X-Plain=seen");
  shown["auth"]["username"] = "them";
  EXPECT_EQ(fault(patch(path, {{"auth", shown["auth"]}})), "/auth masked");
  EXPECT_EQ(patch(path, {{"auth", nullptr}, {"headers", nullptr}}).status, 200);
  EXPECT_EQ(in_use(), "");
  EXPECT_FALSE(last()->extras);
  testing::sql db{url_};
  EXPECT_EQ(db.one("select count(*) from postrider.endpoint_secret"), "1");
}

TEST_F(api_catalog_access, JudgesCredentialsWhenTheyAreGiven) {
  const auto path = add_endpoint();
  const auto with = [&](const char* auth) {
    return fault(
        call("PATCH", path, R"({"auth":)" + std::string{auth} + "}", as_json));
  };
  EXPECT_EQ(with("5"), "/auth wrong_type");
  EXPECT_EQ(with("{}"), "/auth/type bad_auth");
  EXPECT_EQ(with(R"({"type":"basic","user":"x"})"),
            "/auth/user unknown_member");
  EXPECT_EQ(with(R"({"type":"bearer","token":"a\r\nX-B: 1"})"),
            "/auth/token bad_auth");
  EXPECT_EQ(with(R"({"type":"oauth2","client_id":"a","client_secret":"b",
                     "token_url":"http://169.254.169.254/latest"})"),
            "/auth/token_url address_blocked");
}

TEST_F(api_catalog_access, KeepsACertificateAndShowsNoKey) {
  const auto path = add_endpoint();
  testing::certificates authority;
  const auto files = authority.issue({.common_name = "us"});
  const auto certificate = content_of(files.certificate);
  const auto private_key = content_of(files.key);
  const nlohmann::json pair{{"certificate", certificate}, {"key", private_key}};
  const auto made = json_of(patch(path, {{"client_certificate", pair}}));
  EXPECT_EQ(made.at("client_certificate").at("key"), "********");
  EXPECT_EQ(made.at("client_certificate").at("certificate"), certificate);
  EXPECT_FALSE(is_stored(private_key.substr(40, 40)));
  ASSERT_TRUE(last()->extras->identity);
  EXPECT_EQ(last()->extras->identity->key, private_key);
  EXPECT_EQ(patch(path, {{"client_certificate", made.at("client_certificate")}})
                .status,
            200);
  EXPECT_EQ(last()->extras->identity->key, private_key);
  EXPECT_EQ(fault(patch(path, {{"client_certificate",
                                {{"certificate", "x"}, {"key", "y"}}}})),
            "/client_certificate bad_certificate");
  patch(path, {{"client_certificate", nullptr}});
  EXPECT_FALSE(last()->extras);
}

} // namespace
} // namespace postrider
