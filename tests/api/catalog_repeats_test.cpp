#include "tests/api/catalog_fixture.hpp"

namespace postrider {
namespace {

class api_repeats : public api_catalog {
protected:
  static std::string with_key(std::string_view key) {
    return "Idempotency-Key: " + std::string{key} + "\r\n";
  }
  static constexpr std::string_view endpoint =
      R"({"tenant":"acme","types":["*"],"url":"https://h.example/"})";

  std::string count(const std::string& table) {
    return testing::sql{url_}.one("select count(*) from postrider." + table);
  }
};

TEST_F(api_repeats, MakeAnEndpointOnce) {
  const auto first = post("/v1/endpoints", endpoint, with_key("a"));
  EXPECT_EQ(first.status, 201);
  EXPECT_EQ(first.find("idempotency-replayed"), "");
  const auto again = post("/v1/endpoints", endpoint, with_key("a"));
  EXPECT_EQ(again.status, 201);
  EXPECT_EQ(again.body, first.body); // the secret, too
  EXPECT_EQ(again.find("idempotency-replayed"), "true");
  EXPECT_EQ(again.find("location"), first.find("location"));
  EXPECT_EQ(again.find("etag"), first.find("etag"));
  EXPECT_NE(again.find("x-request-id"), first.find("x-request-id"));
  EXPECT_EQ(count("endpoint"), "1");
  post("/v1/endpoints", endpoint, with_key("b"));
  EXPECT_EQ(count("endpoint"), "2");
}

TEST_F(api_repeats, RefuseAnotherCallWithTheKey) {
  post("/v1/endpoints", endpoint, with_key("a"));
  auto other = post("/v1/endpoints", R"({"tenant":"acme"})", with_key("a"));
  EXPECT_EQ(other.status, 422);
  EXPECT_EQ(code_of(other), "idempotency_key_reused");
  other = post("/v1/dead-letters/retry", endpoint, with_key("a"));
  EXPECT_EQ(code_of(other), "idempotency_key_reused");
}

TEST_F(api_repeats, SayThatTheFirstIsUnderWay) {
  post("/v1/endpoints", endpoint, with_key("a"));
  testing::sql{url_}("update postrider.kept_answer set answer = null");
  const auto answer = post("/v1/endpoints", endpoint, with_key("a"));
  EXPECT_EQ(answer.status, 409);
  EXPECT_EQ(code_of(answer), "idempotency_in_progress");
  EXPECT_EQ(answer.find("retry-after"), "1");
}

TEST_F(api_repeats, KeepRefusalsButNoFaultsOfOurs) {
  EXPECT_EQ(post("/v1/endpoints", "{}", with_key("a")).status, 422);
  EXPECT_EQ(
      post("/v1/endpoints", "{}", with_key("a")).find("idempotency-replayed"),
      "true");
  testing::sql db{url_};
  db("alter table postrider.endpoint_secret rename to away");
  EXPECT_GE(post("/v1/endpoints", endpoint, with_key("b")).status, 500);
  db("alter table postrider.away rename to endpoint_secret");
  EXPECT_EQ(post("/v1/endpoints", endpoint, with_key("b")).status, 201);
}

TEST_F(api_repeats, NeedAKeyThatIsOne) {
  for (const auto& key :
       {with_key(""), with_key("a b\x80"), with_key(std::string(257, 'a')),
        with_key("a") + with_key("a")}) {
    const auto answer = post("/v1/endpoints", endpoint, key);
    EXPECT_EQ(answer.status, 422) << key;
    EXPECT_EQ(code_of(answer), "validation_failed");
  }
  EXPECT_EQ(count("endpoint"), "0");
}

// The node may be lost between the commit and the answer.
TEST_F(api_repeats, AddNoEventOfABatchTwice) {
  const auto batch = "[" + event_with("1") + "," + event_with("2") + "]";
  const auto first = post("/v1/events/batch", batch, with_key("a"));
  EXPECT_EQ(json_of(first).at("accepted"), 2);
  EXPECT_EQ(post("/v1/events/batch", batch, with_key("a")).body, first.body);
  testing::sql{url_}("delete from postrider.kept_answer");
  EXPECT_EQ(
      json_of(post("/v1/events/batch", batch, with_key("a"))).at("duplicates"),
      2);
  EXPECT_EQ(count("event"), "2");
}

TEST_F(api_repeats, LeaveOneEventToItsOwnKey) {
  EXPECT_EQ(post("/v1/events", event_with("1"), with_key("a")).status, 201);
  EXPECT_EQ(post("/v1/events", event_with("1"), with_key("a")).status, 200);
  EXPECT_EQ(count("kept_answer"), "0");
}

} // namespace
} // namespace postrider
