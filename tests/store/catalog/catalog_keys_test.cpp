#include "core/crypto/signature.hpp"
#include "store/catalog/access/api_keys.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/tenants/tenants.hpp"
#include "store/error.hpp"
#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

using namespace postrider;
using namespace std::chrono_literals;
using postrider::testing::backlog;
using postrider::testing::sql;

namespace {

class CatalogOfKeys : public ::testing::Test,
                      protected postrider::testing::backlog {
protected:
  static store::new_api_key key(const std::string& text,
                                std::initializer_list<scope> all = {
                                    scope::ingest}) {
    store::new_api_key out;
    out.digest = sha256(text);
    for (const auto one : all)
      out.what.may.add(one);
    return out;
  }
  store::known_api_keys known() { return store::known_keys(calm, -1).value(); }

  store::catalog calm{url};
};

TEST_F(CatalogOfKeys, KeepsWhatAKeyIsGoodForAndNotTheKey) {
  auto wanted = key("pr_1", {scope::read, scope::ingest});
  wanted.name = "shop";
  wanted.what.tenant = "t";
  wanted.expires_at = store::time_ms{4'000'000'000'123ms};
  const auto made = store::create_api_key(calm, wanted).value();
  EXPECT_EQ(made.name, "shop");
  EXPECT_EQ(made.what.tenant, "t");
  EXPECT_EQ(made.what.may, wanted.what.may);
  EXPECT_EQ(made.expires_at, wanted.expires_at);
  EXPECT_EQ(store::find_api_key(calm, made.id)->name, "shop");
  const auto all = known();
  ASSERT_EQ(all.keys.size(), 1u);
  EXPECT_EQ(all.keys[0].digest, sha256("pr_1"));
  EXPECT_EQ(all.keys[0].what.tenant, "t");
  EXPECT_EQ(all.keys[0].what.may, wanted.what.may);
  ASSERT_TRUE(all.keys[0].left);
  EXPECT_GT(*all.keys[0].left, 24h);
  EXPECT_EQ(db.one("select count(*) from postrider.api_key k "
                   "where k::text like '%pr_1%'"),
            "0");
}

TEST_F(CatalogOfKeys, TellsEachChangeByAGeneration) {
  const auto none = known();
  EXPECT_TRUE(none.keys.empty());
  EXPECT_FALSE(store::known_keys(calm, none.generation));
  const auto made = store::create_api_key(calm, key("pr_1")).value();
  const auto one = store::known_keys(calm, none.generation);
  ASSERT_TRUE(one);
  EXPECT_EQ(one->keys.size(), 1u);
  EXPECT_FALSE(one->keys[0].left);
  EXPECT_FALSE(store::known_keys(calm, one->generation));
  EXPECT_TRUE(store::delete_api_key(calm, made.id));
  EXPECT_FALSE(store::delete_api_key(calm, made.id));
  const auto last = store::known_keys(calm, one->generation);
  ASSERT_TRUE(last);
  EXPECT_TRUE(last->keys.empty());
}

// A key that was drawn first and committed last must not be overlooked.
TEST_F(CatalogOfKeys, TellsOfADeletionBehindALateCreation) {
  const auto first = store::create_api_key(calm, key("pr_1")).value();
  const auto before = known();
  sql late{url};
  late("begin");
  late("insert into postrider.api_key (public_id, digest, scopes) values "
       "(gen_random_uuid(), sha256('late'), '{read}')");
  std::thread deleting{[&] { store::delete_api_key(calm, first.id); }};
  late("commit");
  deleting.join();
  const auto after = store::known_keys(calm, before.generation);
  ASSERT_TRUE(after);
  ASSERT_EQ(after->keys.size(), 1u);
  EXPECT_EQ(after->keys[0].digest, sha256("late"));
}

TEST_F(CatalogOfKeys, LeavesOutWhatHasExpired) {
  const auto made = store::create_api_key(calm, key("pr_1")).value();
  db("update postrider.api_key set expires_at = now()");
  EXPECT_TRUE(known().keys.empty());
  EXPECT_TRUE(store::find_api_key(calm, made.id)) << "it is shown all the same";
}

TEST_F(CatalogOfKeys, GoWithTheirTenant) {
  store::put_tenant(calm, "acme", "");
  auto wanted = key("pr_1");
  wanted.what.tenant = "acme";
  EXPECT_TRUE(store::create_api_key(calm, wanted));
  EXPECT_EQ(store::delete_tenant(calm, "acme"), store::removal::removed);
  EXPECT_TRUE(known().keys.empty());
  wanted.digest = sha256("pr_2");
  EXPECT_FALSE(store::create_api_key(calm, wanted)) << "of an unknown tenant";
}

TEST_F(CatalogOfKeys, AreListedNewestFirst) {
  for (int i = 0; i < 5; ++i) {
    auto wanted = key("pr_" + std::to_string(i));
    wanted.name = std::to_string(i);
    store::create_api_key(calm, wanted);
  }
  std::string names;
  std::int64_t next = 0;
  do {
    const auto found = store::list_api_keys(calm, {next, 2});
    for (const auto& row : found.rows)
      names += row.name;
    next = found.next;
  } while (next > 0);
  EXPECT_EQ(names, "43210");
  store::put_tenant(calm, "acme", "");
  auto of_one = key("pr_acme");
  of_one.what.tenant = "acme";
  const auto made = store::create_api_key(calm, of_one);
  const auto found = store::list_api_keys(calm, {}, "acme");
  ASSERT_EQ(found.rows.size(), 1u);
  EXPECT_EQ(found.rows[0].id, made->id);
}

TEST_F(CatalogOfKeys, AreBoundedInNumber) {
  db("insert into postrider.api_key (public_id, digest, scopes) "
     "select gen_random_uuid(), sha256(i::text::bytea), '{read}' "
     "from generate_series(1, "
     + std::to_string(store::api_key_row::most) + ") i");
  EXPECT_EQ(known().keys.size(),
            static_cast<std::size_t>(store::api_key_row::most));
  try {
    store::create_api_key(calm, key("one more"));
    FAIL();
  } catch (const store::error& refused) {
    EXPECT_EQ(refused.what_kind(), store::error::kind::conflict);
  }
}

} // namespace
