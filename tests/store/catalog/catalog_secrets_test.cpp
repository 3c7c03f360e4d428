#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/secrets.hpp"
#include "store/error.hpp"
#include "store/queue/reader.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::backlog;
using std::chrono::seconds;
using std::chrono::system_clock;
using verdict = store::secret_rotation::verdict;

namespace {

const std::string box_key(32, 'k');

class CatalogOfSecrets : public ::testing::Test,
                         protected postrider::testing::backlog {
protected:
  CatalogOfSecrets() {
    calm.use_secret_key(box_key);
    in.use_secret_key(box_key);
    endpoint_fields fields;
    fields.url = "https://receiver.example/";
    fields.types = std::vector<std::string>{"*"};
    endpoint = store::create_endpoint(calm, "t", "", fields, {key_of('a')})->id;
  }

  static signing_key key_of(char letter) {
    return *signing_key::from_bytes(std::string(32, letter));
  }
  store::secret_rotation rotate(char letter, seconds grace,
                                std::optional<std::int64_t> expected = {}) {
    return store::rotate_secret(calm, endpoint, key_of(letter), grace,
                                expected);
  }
  /// The letters of those that a node signs with in so long, newest first.
  std::string signing(seconds later = 0s) {
    const auto then = std::chrono::floor<seconds>(system_clock::now()) + later;
    const auto known = in.endpoints_since(0, 10).at(0);
    std::string out;
    for (const auto& key : known->keys)
      if (key.live(then))
        out += key.bytes()[0];
    return out;
  }
  void let_pass(const char* span) {
    db(std::string{"update postrider.endpoint_secret set expires_at = "
                   "expires_at - interval '"}
       + span + "'");
  }

  store::catalog calm{url};
  store::reader in{url};
  uuid endpoint;
};

TEST_F(CatalogOfSecrets, SignsWithBothUntilTheGraceHasPassed) {
  const auto before = store::find_endpoint(calm, endpoint)->version;
  const auto done = rotate('b', 1h);
  EXPECT_EQ(done.what, verdict::rotated);
  EXPECT_GT(done.version, before) << "or no node would read it again";
  EXPECT_EQ(store::find_endpoint(calm, endpoint)->version, done.version);
  ASSERT_EQ(done.live.size(), 2u);
  EXPECT_FALSE(done.live[0].expires_at);
  ASSERT_TRUE(done.live[1].expires_at);
  EXPECT_LE(done.live[1].created_at, done.live[0].created_at);
  EXPECT_EQ(signing(), "ba");
  EXPECT_EQ(signing(59min), "ba");
  EXPECT_EQ(signing(61min), "b");
}

TEST_F(CatalogOfSecrets, ProlongsNoneThatEndsSooner) {
  rotate('b', 1h);
  rotate('c', 24h);
  EXPECT_EQ(signing(59min), "cba");
  EXPECT_EQ(signing(61min), "cb");
  EXPECT_EQ(signing(25h), "c");
}

TEST_F(CatalogOfSecrets, EndsAllOthersAtOnceWithoutGrace) {
  rotate('b', 1h);
  EXPECT_EQ(rotate('c', 0s).live.size(), 1u);
  EXPECT_EQ(signing(), "c");
  EXPECT_EQ(db.one("select count(*) from postrider.endpoint_secret"), "1");
}

TEST_F(CatalogOfSecrets, HasFiveThatLiveAtMost) {
  for (const char letter : {'b', 'c', 'd', 'e'})
    EXPECT_EQ(rotate(letter, 1h).what, verdict::rotated);
  const auto refused = rotate('f', 1h);
  EXPECT_EQ(refused.what, verdict::too_many);
  EXPECT_EQ(signing(), "edcba") << "a refusal changes nothing";
  EXPECT_EQ(signing(61min), "e");
  let_pass("2 hours");
  EXPECT_EQ(rotate('f', 1h).live.size(), 2u);
  EXPECT_EQ(signing(), "fe");
  EXPECT_EQ(db.one("select count(*) from postrider.endpoint_secret"), "2")
      << "what has expired is not kept";
}

TEST_F(CatalogOfSecrets, RefusesAChangeOfAnotherVersion) {
  const auto version = store::find_endpoint(calm, endpoint)->version;
  EXPECT_EQ(rotate('b', 1h, version + 1).what, verdict::other_version);
  EXPECT_EQ(signing(), "a");
  EXPECT_EQ(rotate('b', 1h, version).what, verdict::rotated);
}

TEST_F(CatalogOfSecrets, OfAnEndpointThatIsNotThereAreNone) {
  store::delete_endpoint(calm, endpoint);
  EXPECT_EQ(rotate('b', 1h).what, verdict::no_endpoint);
  EXPECT_EQ(store::rotate_secret(calm, {}, key_of('b'), 1h, {}).what,
            verdict::no_endpoint);
}

TEST_F(CatalogOfSecrets, AreNotMadeWithoutAKeyToSealThem) {
  store::catalog keyless{url};
  EXPECT_THROW(store::rotate_secret(keyless, endpoint, key_of('b'), 1h, {}),
               store::error);
  EXPECT_EQ(signing(), "a");
}

} // namespace
