#include "tests/net/answers.hpp"
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/certificates.hpp"

#include <array>
#include <deque>

namespace postrider::net {
namespace {

TEST(IdleTlsLimit, IsSharedByAllLoops) {
  testing::certificates authority;
  const auto files = authority.issue({.names = {"IP:127.0.0.1"}});
  auto options = loopback_allowed();
  options.ca_file = authority.ca_file();
  options.max_connections = 4;
  options.idle_timeout = 10min;
  const auto settings = make_settings(options);
  std::array loops{http_client{settings}, http_client{settings}};
  std::deque<receiver> origins;
  for (std::size_t i = 0; i < 6; ++i) {
    origins.emplace_back(always(answer(200)),
                         receiver::options{.tls = true,
                                           .certificate = files.certificate,
                                           .key = files.key});
    ASSERT_EQ(post(loops.at(i % 2), origins[i].url()).status, 200);
  }
  const auto idle = [&] {
    return loops[0].gauges().idle + loops[1].gauges().idle;
  };
  EXPECT_TRUE(eventually([&] { return idle() <= 3; })) << idle();
  // Either loop may have closed its surplus, and both at the same moment.
  EXPECT_GE(idle(), 2U);
}

} // namespace
} // namespace postrider::net
