#include "actors/reader/content_loader.hpp"

#include "tests/store/backlog.hpp"

#include <gtest/gtest.h>

namespace postrider::actors {
namespace {

/// Tenant `t` has the largest headers, and `other` has 4 KiB of them.
class ContentLoader : public ::testing::Test, protected testing::backlog {
protected:
  ContentLoader() { testing::add_tenant(db, "other"); }

  void create_endpoints() {
    for (int i = 0; i < 20; ++i)
      asked_.endpoints.push_back(std::stoll(endpoint({"*"})));
    asked_.endpoints.push_back(
        std::stoll(testing::add_endpoint(db, "other", {"*"})));
    db("update postrider.endpoint set headers = ("
       "select jsonb_agg(jsonb_build_object('name', 'x-' || n, "
       "'value', repeat('v', 4096))) from generate_series(1, "
       "case tenant when 't' then 50 else 1 end) as n)");
  }

  void publish_with_headers(const char* tenant, int headers) {
    const auto id = db.one(fmt::format(
        "select event from postrider.publish('{}', 'a.b', '1'::text, "
        "headers => (select jsonb_object_agg('x-' || n, repeat('v', 4096)) "
        "from generate_series(1, {}) as n))",
        tenant, headers));
    asked_.events.push_back(parse_uuid(id).value());
    asked_.sizes.push_back(1);
  }

  store::reader reader_{url};
  content_loader loader_;
  content_query asked_;
  contents got_;
};

TEST_F(ContentLoader, LoadsEachTenantsShareOfEventHeaders) {
  for (int i = 0; i < 10; ++i)
    publish_with_headers("t", 50);
  publish_with_headers("t", 0);
  publish_with_headers("other", 1);
  loader_.load_events(reader_, asked_, got_);
  const auto& ids = asked_.events;
  EXPECT_EQ(got_.skipped_events, (std::set{ids[8], ids[9]}));
  ASSERT_EQ(got_.events.size(), 10U);
  EXPECT_EQ(got_.events.at(ids[0])->headers.size(), 50U);
  EXPECT_EQ(*got_.events.at(ids[0])->payload, "1");
  EXPECT_EQ(got_.events.at(ids[11])->headers.size(), 1U);
}

TEST_F(ContentLoader, LoadsEachTenantsShareOfSettings) {
  create_endpoints();
  loader_.load_endpoints(reader_, asked_, got_);
  EXPECT_EQ(got_.skipped_endpoints.size(), 14U);
  ASSERT_EQ(got_.endpoints.size(), 7U);
  EXPECT_EQ(got_.endpoints.back()->tenant, "other");
}

TEST_F(ContentLoader, LoadsLargeChangesInParts) {
  create_endpoints();
  endpoint_changes part{{}, 0, true};
  std::size_t loaded = 0;
  while (part.more) {
    part = loader_.load_changes(reader_, part.version, 1'000);
    EXPECT_LE(part.changed.size(), 6U);
    loaded += part.changed.size();
  }
  EXPECT_EQ(loaded, 21U);
  EXPECT_EQ(part.version, reader_.endpoint_version());
}

} // namespace
} // namespace postrider::actors
