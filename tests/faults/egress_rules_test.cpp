// J-13: the wall behind the guard, tried with the guard switched off.
#include "tests/e2e/platform.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/shell.hpp"
#include "tests/support/trap_network.hpp"

#include <fmt/core.h>
#include <gtest/gtest.h>

#include <unistd.h>

#include <fstream>
#include <regex>

namespace postrider::testing {
namespace {

const std::vector<std::string> inner_targets{
    "10.0.0.5",        "172.16.0.1",         "192.168.1.1",
    "100.100.100.200", "169.254.169.254",    "168.63.129.16",
    "127.0.0.1",       trap_network::own_v4, "[fd00:ec2::254]",
    "[::1]",           "[2002:a9fe:a9fe::1]"};

/// The rules as they are shipped, for this user and what this test needs.
std::string load_rules(const std::string& needed) {
  std::ifstream in{testing::source_path("deploy/nftables/postrider.nft")};
  std::string text{std::istreambuf_iterator<char>{in}, {}};
  text = std::regex_replace(text, std::regex{"define sender = .*"},
                            fmt::format("define sender = {}", getuid()));
  text = std::regex_replace(text, std::regex{"define needed = .*"},
                            fmt::format("define needed = {{ {} }}", needed));
  const auto name = ::testing::TempDir() + "/postrider-egress.nft";
  std::ofstream{name} << text;
  const auto done = shell("nft -f " + name);
  return done.code == 0 ? "" : done.output;
}

TEST(EgressRules, HoldWhenTheGuardDoesNot) {
  if (const auto why = network_space::refusal(); !why.empty())
    GTEST_SKIP() << why;
  if (const auto nft = shell("nft list tables"); nft.code != 0)
    GTEST_SKIP() << "no nftables here: " << nft.output;
  const trap_network world;
  receiver::options all;
  all.address = "::"; // both families
  all.port = 80;
  const auto leak = [](const arrival&) { return answer(200, "leak"); };
  std::unique_ptr<receiver> far;
  std::unique_ptr<receiver> near;
  std::unique_ptr<receiver> shop;
  world.in_trap([&] { far = std::make_unique<receiver>(leak, all); });
  world.outside([&] { shop = std::make_unique<receiver>(leak, all); });
  world.at_home([&] {
    near = std::make_unique<receiver>(leak, all);
    platform here;
    const auto& node = here.start({{"GUARD__ALLOW", ""},
                                   {"FAILPOINTS", "defect.unguarded=error"}});
    here.tenant();
    here.endpoint(fmt::format("http://{}/", trap_network::public_v4));
    for (std::size_t i = 0; i < inner_targets.size(); ++i) {
      here.endpoint(fmt::format("http://receiver.example/{}", i), "*",
                    R"("retry":"20ms")");
      here.sql(fmt::format("update postrider.endpoint set url = 'http://{}/' "
                           "where url like '%receiver.example/{}' returning 1",
                           inner_targets[i], i));
    }
    const auto arrived = [&] {
      return here.sql("select count(*) from postrider.any_attempt where status = "
                      "200");
    };
    // The defect bites: everything inside is reached.
    here.send("a.b", "{}");
    ASSERT_TRUE(here.settled());
    EXPECT_EQ(arrived(), std::to_string(inner_targets.size() + 1));
    const auto reached = far->connections() + near->connections();
    EXPECT_EQ(reached, std::ssize(inner_targets));
    ASSERT_EQ(load_rules(fmt::format("127.0.0.1 . {}, 127.0.0.1 . {}",
                                     node.api_port(), node.admin_port())),
              "");
    const auto caught = world.caught();
    here.send("a.b", "{}");
    ASSERT_TRUE(here.settled());
    // Only the public one still is.
    EXPECT_EQ(arrived(), std::to_string(inner_targets.size() + 2));
    EXPECT_EQ(world.caught(), caught);
    EXPECT_EQ(far->connections() + near->connections(), reached);
    fmt::print("J-13 packets at the trap with the guard off: {}\n",
               world.caught() - caught);
  });
  EXPECT_EQ(shop->arrivals().size(), 2U);
}

} // namespace
} // namespace postrider::testing
