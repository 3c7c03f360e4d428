#include "bench/load/scenarios/https/access_log.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>

namespace postrider::app {
namespace {

constexpr std::string_view logged_requests =
    "/e/0 101 0 204 1 . HTTP/2.0\n"
    "/e/0 103 0 204 2 . HTTP/2.0\n"
    "/e/0 102 0 204 1 r HTTP/1.1\n" // overtaken
    "/e/1 104 0 400 1 - HTTP/1.1\n" // rejected, without TLS
    "/e/1 104 1 204 2 - HTTP/1.1\n"
    "/e/1 104 1 204 3 - HTTP/1.1\n" // duplicate
    "/e/2 105 0 204 4 - HTTP/1.1\n" // the rest belongs to no delivery
    "/e/1 100 0 204 5 - HTTP/1.1\n"
    "/e/x 106 0 204 6 - HTTP/1.1\n"
    "/ - - 204 7 - HTTP/1.1\n"
    "\n"
    "/e/1 107 0 204 8 - HT"; // not complete yet

TEST(AccessLog, CountsTheSameWhereverTheFileIsCut) {
  for (unsigned seed = 0; seed < 50; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random{seed};
    access_log log{2, 100};
    for (auto rest = logged_requests; !rest.empty();) {
      const auto piece = rest.substr(0, random() % 80);
      log.read(piece);
      rest.remove_prefix(piece.size());
    }
    EXPECT_EQ(log.totals().unique, 4U);
    EXPECT_EQ(log.totals().duplicates, 1U);
    EXPECT_EQ(log.totals().inversions, 1U);
    EXPECT_EQ(log.totals().turned_away, 1U);
    EXPECT_EQ(log.totals().retries, 2U);
    EXPECT_EQ(log.totals().foreign, 5U);
    EXPECT_EQ(log.tls().handshakes, 2U);
    EXPECT_EQ(log.tls().resumed, 1U);
    EXPECT_EQ(log.tls().http2_requests, 2U);
  }
}

} // namespace
} // namespace postrider::app
