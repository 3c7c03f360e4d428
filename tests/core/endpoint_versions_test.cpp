#include "core/endpoint_versions.hpp"

#include <gtest/gtest.h>

namespace postrider {
namespace {

TEST(EndpointVersions, ComparesAnUpdateWithWhatIsKnown) {
  struct example {
    int version;
    int revision;
    bool paused;
    bool older;
    bool voids;
  };
  endpoint known;
  known.version = 5;
  known.health.revision = 2;
  for (const auto& one : {example{5, 2, true, false, false},
                          {4, 2, false, true, false},
                          {5, 1, true, true, false},
                          {6, 2, true, false, false},
                          {6, 3, false, false, false},
                          {6, 3, true, false, true},
                          {5, 3, true, false, true}}) {
    SCOPED_TRACE(::testing::Message() << one.version << '/' << one.revision);
    endpoint fresh;
    fresh.version = one.version;
    fresh.health.revision = one.revision;
    fresh.health.paused = one.paused;
    EXPECT_EQ(is_older(fresh, known), one.older);
    EXPECT_EQ(voids_permit(fresh, known), one.voids);
  }
}

} // namespace
} // namespace postrider
