#include "core/crypto/signature.hpp"
#include "tests/api/catalog_fixture.hpp"

namespace postrider {
namespace {

class api_catalog_secrets : public api_catalog {
protected:
  testing::raw_answer rotate(const std::string& endpoint,
                             std::string_view body = "",
                             std::string_view headers = "") {
    return post(endpoint + "/secret/rotate", body, headers);
  }
  /// The seconds that a secret has left, as the database sees it.
  double left(int from_newest) {
    testing::sql db{url_};
    return std::stod(
        db.one("select extract(epoch from expires_at - now()) from "
               "postrider.endpoint_secret order by id desc limit 1 offset "
               + std::to_string(from_newest)));
  }
};

const std::string own = signing_key::from_bytes(std::string(32, 'o'))->text();

TEST_F(api_catalog_secrets, AreRotatedAndShownOnce) {
  const auto path = add_endpoint();
  const auto before = get(path).find("etag");
  const int changes = changes_;
  const auto answer = rotate(path);
  const auto body = json_of(answer);
  EXPECT_TRUE(signing_key::parse(body.at("secret").get<std::string>()));
  ASSERT_EQ(body.at("secrets").size(), 2u);
  EXPECT_TRUE(body.at("secrets")[0].at("expires_at").is_null());
  EXPECT_TRUE(body.at("secrets")[1].at("expires_at").is_string());
  EXPECT_NEAR(left(1), 24 * 3600, 60);
  EXPECT_NE(answer.find("etag"), before);
  EXPECT_EQ(answer.find("etag"), get(path).find("etag"));
  EXPECT_EQ(changes_, changes + 1);
  const auto another = json_of(rotate(path, "{}"));
  EXPECT_NE(another.at("secret"), body.at("secret"));
  EXPECT_EQ(get(path).body.find("whsec_"), std::string::npos);
}

TEST_F(api_catalog_secrets, AreTheCallersWithAGraceOfTheirs) {
  const auto path = add_endpoint();
  const auto body =
      json_of(rotate(path, R"({"grace_seconds":90,"secret":")" + own + "\"}"));
  EXPECT_EQ(body.at("secret"), own);
  EXPECT_NEAR(left(1), 90, 60);
  const auto last = json_of(rotate(path, R"({"grace_seconds":0})"));
  EXPECT_EQ(last.at("secrets").size(), 1u);
}

TEST_F(api_catalog_secrets, AreRefusedWithWhatIsWrong) {
  const auto path = add_endpoint();
  const auto fault = [&](std::string_view body) {
    const auto answer = json_of(rotate(path, body), 422);
    const auto& first = answer.at("errors").at(0);
    return first.at("pointer").get<std::string>() + " "
           + first.at("code").get<std::string>();
  };
  EXPECT_EQ(fault(R"({"secret":"whsec_AAAA"})"), "/secret bad_secret");
  EXPECT_EQ(fault(R"({"grace_seconds":-1})"), "/grace_seconds out_of_range");
  EXPECT_EQ(fault(R"({"grace_seconds":2592001})"),
            "/grace_seconds out_of_range");
  EXPECT_EQ(fault(R"({"grace":5})"), "/grace unknown_member");
  EXPECT_EQ(fault("[]"), " wrong_type");
  EXPECT_EQ(rotate(path, "{").status, 400);
  testing::sql db{url_};
  EXPECT_EQ(db.one("select count(*) from postrider.endpoint_secret"), "1");
  EXPECT_EQ(rotate("/v1/endpoints/ep_1").status, 404);
  EXPECT_EQ(rotate(path, "", "If-Match: \"other\"\r\n").status, 412);
  const auto stale = get(path).find("etag");
  EXPECT_EQ(rotate(path, "", "If-Match: " + stale + "\r\n").status, 200);
  EXPECT_EQ(rotate(path, "", "If-Match: " + stale + "\r\n").status, 412);
}

TEST_F(api_catalog_secrets, AreFiveAtMost) {
  const auto path = add_endpoint();
  for (int i = 0; i < 4; ++i)
    EXPECT_EQ(rotate(path).status, 200);
  const auto refused = json_of(rotate(path), 409);
  EXPECT_EQ(refused.at("code"), "too_many_secrets");
  EXPECT_EQ(rotate(path, R"({"grace_seconds":0})").status, 200)
      << "the way out that it names";
}

} // namespace
} // namespace postrider
