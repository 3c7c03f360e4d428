// What leaves this machine, counted by the kernel: a client in a network whose
// every forbidden address leads into a trap that answers.
#include "tests/net/http_client_fixture.hpp"
#include "tests/support/dns_server.hpp"
#include "tests/support/forbidden_urls.hpp"
#include "tests/support/trap_network.hpp"

#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <set>

namespace postrider::net {
namespace {

using testing::dns_question;
using testing::dns_server;
using testing::trap_network;
using addresses = std::vector<std::string>;

const addresses forbidden{"127.0.0.1",
                          "10.0.0.5",
                          "169.254.169.254",
                          "100.100.100.200",
                          "0.0.0.0",
                          "192.168.1.1",
                          "168.63.129.16",
                          "::1",
                          "::ffff:169.254.169.254",
                          "::ffff:0:10.0.0.5",
                          "64:ff9b::a9fe:a9fe",
                          "64:ff9b:1::a00:5",
                          "2002:a9fe:a9fe::1",
                          "2001:0:4136:e378:8000:63bf:3fff:fdd2",
                          "fd00:ec2::254",
                          "fe80::1",
                          "::10.0.0.5"};

class Egress : public ::testing::Test {
protected:
  static void TearDownTestSuite() { world_.reset(); }

  void SetUp() override {
    // Not in SetUpTestSuite, whose failure would only skip the tests.
    if (!world_) {
      if (const auto why = testing::network_space::refusal(); !why.empty())
        GTEST_SKIP() << why;
      world_ = std::make_unique<trap_network>();
    }
    world_->in_trap(
        [&] { trap_ = listening({}, always(answer(200, "leak"))); });
    caught_ = world_->caught();
  }

  /// On port 80 of every address of the network that it is made in.
  static std::unique_ptr<receiver> listening(receiver::options where,
                                             receiver::behaviour how) {
    if (where.address == "127.0.0.1")
      where.address = "0.0.0.0";
    where.port = 80;
    return std::make_unique<receiver>(std::move(how), where);
  }

  static std::unique_ptr<receiver> outside(receiver::behaviour how) {
    std::unique_ptr<receiver> out;
    world_->outside([&] { out = listening({}, std::move(how)); });
    return out;
  }

  static http_client_options asking(const dns_server& names) {
    http_client_options options;
    options.names = name_server{parse_ip("127.0.0.1").value(), names.port()};
    return options;
  }

  std::int64_t caught() const { return world_->caught() - caught_; }

  static std::unique_ptr<trap_network> world_;
  std::unique_ptr<receiver> trap_;
  std::int64_t caught_ = 0;
};
std::unique_ptr<trap_network> Egress::world_;

// J-01, J-05, J-10, URL-06: as a literal and as what a name leads to.
TEST_F(Egress, SendsNoPacketToAForbiddenAddress) {
  world_->at_home([&] {
    dns_server names{[](const dns_question& asked) {
      return addresses{forbidden.at(
          static_cast<std::size_t>(std::atoi(asked.name.c_str() + 1)))};
    }};
    http_client client{asking(names)};
    const auto begun = world_->begun_at_home();
    for (const auto text : testing::inner_urls)
      EXPECT_EQ(post(client, std::string{text}).error,
                attempt_error::address_blocked)
          << text;
    for (std::size_t i = 0; i < forbidden.size(); ++i) {
      const auto result =
          post(client, "http://n" + std::to_string(i) + ".bench.example/");
      EXPECT_EQ(result.error, attempt_error::address_blocked) << forbidden[i];
      EXPECT_TRUE(result.body_excerpt.empty() && result.headers.empty());
    }
    EXPECT_EQ(world_->begun_at_home(), begun);
  });
  EXPECT_EQ(caught(), 0);
}

// The trap would notice.
TEST_F(Egress, IsSeenByTheTrapWhereItIsAllowed) {
  world_->at_home([&] {
    http_client_options options;
    options.guard.allow = {parse_network("10.0.0.0/8").value()};
    http_client client{options};
    EXPECT_EQ(post(client, "http://10.0.0.5/").body_excerpt, "leak");
    // J-15: and what is beside it is not allowed.
    EXPECT_EQ(post(client, "http://11.0.0.5/").body_excerpt, "leak");
    EXPECT_EQ(post(client, "http://172.16.0.1/").error,
              attempt_error::address_blocked);
  });
  EXPECT_GT(caught(), 2);
}

// J-02, URL-11: by turns public and not, on a fresh connection each time.
TEST_F(Egress, FollowsNoNameThatIsRebound) {
  const auto shop = outside(always(answer(200)));
  world_->at_home([&] {
    dns_server names{[](const dns_question& asked) {
      const auto turn = static_cast<std::size_t>(asked.number);
      return turn % 2 == 0 ? addresses{trap_network::public_v4}
                           : addresses{forbidden[turn / 2 % forbidden.size()]};
    }};
    auto options = asking(names);
    options.max_connection_age = 0ms;
    http_client client{options};
    constexpr int deliveries = 2000;
    int delivered = 0;
    int blocked = 0;
    for (int i = 0; i < deliveries; ++i) {
      const auto result = post(client, "http://r.bench.example/");
      delivered += result.status == 200;
      // A name that has an address of the other family only has none of this.
      blocked += result.error == attempt_error::address_blocked;
    }
    EXPECT_EQ(delivered + blocked, deliveries);
    EXPECT_EQ(shop->connections(), delivered);
    EXPECT_GE(delivered, deliveries / 2);
  });
  EXPECT_EQ(caught(), 0);
}

// J-03: of several answers, late ones too, only those that may be called.
TEST_F(Egress, GoesOnlyToThePublicOnesOfAMixedAnswer) {
  const auto shop = outside(always(answer(200)));
  world_->at_home([&] {
    dns_server names{[](const dns_question& asked) {
      if (asked.v6 && asked.name.starts_with("late"))
        std::this_thread::sleep_for(300ms);
      auto out = forbidden;
      out.insert(out.begin() + 3, trap_network::public_v4);
      return out;
    }};
    auto options = asking(names);
    options.max_connection_age = 0ms;
    http_client client{options};
    for (const auto* name : {"mixed", "late", "late2"})
      EXPECT_EQ(post(client, "http://" + std::string{name} + ".bench.example/")
                    .status,
                200);
  });
  EXPECT_EQ(caught(), 0);
  EXPECT_EQ(shop->connections(), 3);
}

// J-04, D-08, URL-12, vector 6.1.16
TEST_F(Egress, FollowsNoRedirect) {
  std::atomic<std::size_t> next{0};
  const int statuses[]{301, 302, 303, 307, 308};
  const auto shop = outside([&](const arrival&) {
    const auto turn = next++;
    const auto at = turn / 5 % std::size(testing::inner_urls);
    const std::string to{testing::inner_urls[at]};
    return answer(statuses[turn % 5], "",
                  {{"Location", turn % 2 ? to : to.substr(5)},
                   {"Refresh", "0; url=" + to}});
  });
  constexpr auto all = std::size(testing::inner_urls) * 5;
  world_->at_home([&] {
    http_client client{http_client_options{}};
    const auto where = std::string{"http://"} + trap_network::public_v4 + "/";
    for (std::size_t i = 0; i < all; ++i)
      EXPECT_EQ(post(client, where).status, statuses[i % 5]);
  });
  EXPECT_EQ(caught(), 0);
  EXPECT_EQ(shop->arrivals().size(), all);
}

// J-12: a public address of the machine itself has no firewall in front.
TEST_F(Egress, DoesNotCallThisMachineByItsPublicAddress) {
  const auto own = std::string{"http://"} + trap_network::own_v4 + "/";
  world_->at_home([&] {
    const auto here = listening({}, always(answer(200)));
    EXPECT_EQ(
        post(*std::make_unique<http_client>(http_client_options{}), own).detail,
        "loopback");
    http_client_options options;
    options.guard.allow = {parse_network(trap_network::own_v4).value(),
                           parse_network("127.0.0.0/8").value()};
    {
      http_client client{options};
      EXPECT_EQ(post(client, own).status, 200);
    }
    options.guard.listeners = {80};
    http_client client{options};
    for (const auto& url : {own, std::string{"http://127.0.0.1/"}})
      EXPECT_EQ(post(client, url).detail, "denied") << url;
    EXPECT_EQ(here->connections(), 1);
  });
}

// J-09: whatever is there or not, the same is said and as soon.
TEST_F(Egress, TellsNothingOfWhatIsInside) {
  world_->at_home([&] {
    const auto open = listening({}, always(answer(200, "banner")));
    http_client client{http_client_options{}};
    for (const auto* url : {"http://127.0.0.1/", "http://127.0.0.1:8081/",
                            "http://127.9.9.9/", "http://127.0.0.1:65535/"}) {
      const auto result = post(client, url);
      EXPECT_EQ(result.error, attempt_error::address_blocked) << url;
      EXPECT_EQ(result.detail, "loopback") << url;
      EXPECT_LT(result.timings.total, 50ms) << url;
    }
    EXPECT_EQ(open->connections(), 0);
  });
}

/// Puts a text in place of a file, for this thread and those that it starts.
void replace(const char* file, const std::string& text) {
  const auto name = std::filesystem::temp_directory_path()
                    / ("postrider-egress-" + std::to_string(getpid()));
  std::ofstream{name} << text;
  EXPECT_EQ(mount(name.c_str(), file, nullptr, MS_BIND, nullptr), 0) << file;
  std::filesystem::remove(name);
}

TEST_F(Egress, UsesSearchDomainsOnlyOnRequest) {
  const auto collector = outside(always(answer(200)));
  const auto body = [&] {
    ASSERT_EQ(unshare(CLONE_NEWNS), 0);
    ASSERT_EQ(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), 0);
    replace("/etc/resolv.conf",
            "search a.svc.example svc.example\noptions ndots:5\n");
    dns_server names{[](const dns_question& one) -> std::optional<addresses> {
      if (one.name != "otel.monitoring.svc.example")
        return std::nullopt;
      return addresses{trap_network::public_v4};
    }};
    auto options = asking(names);
    http_client plain{options};
    EXPECT_EQ(post(plain, "http://otel.monitoring/").error,
              attempt_error::dns_failure);
    options.search_domains = true;
    http_client searching{options};
    EXPECT_EQ(post(searching, "http://otel.monitoring/").status, 200);
  };
  world_->at_home([&] { std::thread{body}.join(); });
}

TEST_F(Egress, ChecksHostsFileAddressesAndUsesNoSearchDomain) {
  const auto shop = outside(always(answer(200)));
  const auto body = [&] {
    ASSERT_EQ(unshare(CLONE_NEWNS), 0);
    ASSERT_EQ(mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), 0);
    replace("/etc/hosts", std::string{trap_network::public_v4}
                              + " pinned.example\n10.0.0.5 private.example\n");
    replace("/etc/resolv.conf", "search inner.example\noptions ndots:5\n");
    std::mutex mutex;
    std::set<std::string> asked;
    dns_server names{[&](const dns_question& one) -> std::optional<addresses> {
      const std::lock_guard lock{mutex};
      asked.insert(one.name);
      if (one.name != "shop.bench.example")
        return std::nullopt;
      return addresses{trap_network::public_v4};
    }};
    http_client client{asking(names)};
    EXPECT_EQ(post(client, "http://pinned.example/").status, 200);
    EXPECT_EQ(post(client, "http://private.example/").detail, "private");
    EXPECT_EQ(post(client, "http://shop.bench.example/").status, 200);
    for (const auto* name : {"gone.bench.example", "shop", "a.b"})
      EXPECT_EQ(post(client, "http://" + std::string{name} + "/").error,
                attempt_error::dns_failure)
          << name;
    EXPECT_EQ(asked,
              (std::set<std::string>{"shop.bench.example", "gone.bench.example",
                                     "shop", "a.b"}));
  };
  world_->at_home([&] { std::thread{body}.join(); });
  EXPECT_EQ(caught(), 0);
}

} // namespace
} // namespace postrider::net
