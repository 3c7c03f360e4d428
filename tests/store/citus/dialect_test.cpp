#include "store/pg/dialect.hpp"

#include "store/error.hpp"
#include "store/migrations.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>

namespace postrider::store::citus {
namespace {

TEST(CitusDialect, AddsAndRemovesMarkedText) {
  EXPECT_EQ(expand("a/*plain*/b/*end*/c/*citus:d*/e"), "acde");
}

TEST(CitusDialect, KeepsOrdinaryComments) {
  EXPECT_EQ(expand("a /* b */ /*citus: c /* d */ e*/"),
            "a /* b */  c /* d */ e");
}

TEST(CitusDialect, RefusesAMarkerThatIsNotClosed) {
  EXPECT_THROW(expand("a /*citus: b"), error);
  EXPECT_THROW(expand("a /*plain*/ b"), error);
}

TEST(CitusDialect, ExpandsRandomlyNestedMarkers) {
  std::mt19937 random{26}; // NOLINT(cert-msc32-c,cert-msc51-cpp)
  for (int round = 0; round < 500; ++round) {
    std::string marked = "x";
    std::string expected = "x";
    for (int depth = 0; depth < 6; ++depth) {
      const auto word = std::to_string(random() % 100);
      const bool removed = random() % 4 == 0;
      marked.insert(0, word + (removed ? "/*plain*/" : "/*citus:"));
      marked += removed ? "/*end*/" : "*/";
      if (removed)
        expected.clear();
      expected.insert(0, word);
    }
    ASSERT_EQ(expand(marked), expected) << marked;
  }
}

TEST(CitusDialect, LeavesNoMarkerInAnyMigration) {
  for (const auto& one : migrations()) {
    const auto sql = expand(one.sql);
    for (const auto* marker : {"/*citus", "/*plain", "/*end"})
      EXPECT_EQ(sql.find(marker), std::string::npos) << one.name;
  }
}

} // namespace
} // namespace postrider::store::citus
