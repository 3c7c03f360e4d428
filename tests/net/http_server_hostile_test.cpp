// Clients that mean harm: what they cost the server is bounded, and others are
// served meanwhile.
#include "net/server/guests.hpp"
#include "tests/net/http_server_fixture.hpp"
#include "tests/support/eventually.hpp"
#include "tests/support/shell.hpp"
#include "tests/support/slower.hpp"

#include <fmt/core.h>
#include <unistd.h>

#include <ctime>
#include <fstream>
#include <thread>

namespace postrider {
namespace {

using namespace std::chrono_literals;
using testing::eventually;
using testing::raw_client;
using testing::slower;

class http_server_hostile : public http_server_test {
protected:
  /// Of this process, the server's and the clients', in KiB.
  static std::int64_t resident() {
    std::ifstream statm{"/proc/self/statm"};
    std::int64_t pages = 0;
    statm >> pages >> pages;
    return pages * sysconf(_SC_PAGESIZE) / 1024;
  }

  /// How long a good request of another client takes, at most, of a hundred.
  std::chrono::nanoseconds worst_of_others() {
    raw_client other{port(), 10s, "127.0.0.77"};
    std::chrono::nanoseconds worst{0};
    for (int i = 0; i < 100; ++i) {
      const auto from = std::chrono::steady_clock::now();
      other.send("GET /good HTTP/1.1\r\nHost: h\r\n\r\n");
      const auto got = other.receive();
      EXPECT_TRUE(got && got->status == 200);
      worst = std::max<std::chrono::nanoseconds>(
          worst, std::chrono::steady_clock::now() - from);
    }
    return worst;
  }
};

// K-11, ING-06: one that takes all it can get leaves room for the rest.
TEST_F(http_server_hostile, HasNoClientTakeEveryConnection) {
  net::http_server_options options;
  options.max_connections = 200;
  serve(options);
  std::vector<std::unique_ptr<raw_client>> flood;
  for (int i = 0; i < 400; ++i)
    flood.push_back(std::make_unique<raw_client>(port()));
  EXPECT_TRUE(eventually([&] { return server_->connections() == 150; }));
  const auto refused = flood.back()->receive();
  ASSERT_TRUE(refused);
  EXPECT_EQ(refused->status, 503);
  EXPECT_NE(refused->body.find("this client"), std::string::npos);
  EXPECT_LT(worst_of_others(), 500ms * slower);
  // Whoever leaves may come again.
  flood.clear();
  EXPECT_TRUE(eventually([&] { return server_->connections() == 0; }));
  raw_client again{port()};
  again.send("GET / HTTP/1.1\r\nHost: h\r\n\r\n");
  EXPECT_EQ(again.receive()->status, 200);
}

TEST(http_server_guests, CountsANetworkOfIpv6AsOne) {
  using net::server::guests;
  const auto of = [](const char* text) {
    return guests::client_of(boost::asio::ip::make_address(text));
  };
  EXPECT_EQ(of("2001:db8:1:2::1"), of("2001:db8:1:2:ffff::9"));
  EXPECT_NE(of("2001:db8:1:2::1"), of("2001:db8:1:3::1"));
  EXPECT_EQ(of("::ffff:10.0.0.1"), of("10.0.0.1"));
  EXPECT_NE(of("10.0.0.2"), of("10.0.0.1"));
  guests open;
  EXPECT_TRUE(open.enter(of("10.0.0.1"), 1));
  EXPECT_FALSE(open.enter(of("10.0.0.1"), 1));
  EXPECT_TRUE(open.enter(of("10.0.0.2"), 1));
  open.leave(of("10.0.0.1"));
  EXPECT_TRUE(open.enter(of("10.0.0.1"), 1));
}

// K-02: an answer that nobody fetches is given up.
TEST_F(http_server_hostile, WaitsForNoSlowReader) {
  net::http_server_options options;
  options.body_timeout = 200ms * slower;
  // More than the sockets of both ends take; copying it is the test's own cost.
  const std::string large(6 << 20, 'x');
  serve(options, [&](net::server_request request,
                     const net::http_server::respond& respond) {
    respond({200, {}, request.target == "/good" ? "x" : large});
  });
  std::vector<std::unique_ptr<raw_client>> slow;
  for (int i = 0; i < 8; ++i) {
    slow.push_back(std::make_unique<raw_client>(port()));
    slow.back()->send("GET /large HTTP/1.1\r\nHost: h\r\n\r\n");
  }
  EXPECT_LT(worst_of_others(), 500ms * slower);
  EXPECT_TRUE(eventually([&] { return server_->connections() == 0; }, 5s));
}

// K-03, K-04, K-07, ING-03, ING-08: what is announced is not what is taken.
TEST_F(http_server_hostile, TakesNoMoreMemoryThanWasSent) {
  serve();
  const std::string head = "POST /x HTTP/1.1\r\nHost: h\r\n";
  const std::string attacks[]{
      head + "Content-Length: 1048576\r\n\r\nx",
      head + "Transfer-Encoding: chunked\r\n\r\nfffff\r\nx",
      head + "Transfer-Encoding: chunked\r\n\r\n1;" + std::string(250, 'e'),
      head + "A: " + std::string(15'000, 'a'),
      head + "Content-Encoding: gzip\r\nContent-Length: 260000\r\n\r\n",
      head + "Content-Length: 99999999999\r\n\r\n" + std::string(60'000, 'x'),
  };
  raw_client first{port()};
  first.send(head + "\r\n");
  ASSERT_TRUE(first.receive());
  const auto before = resident();
  constexpr int each = 60;
  std::vector<std::unique_ptr<raw_client>> open;
  for (int i = 0; i < each; ++i)
    for (const auto& attack : attacks) {
      open.push_back(std::make_unique<raw_client>(port()));
      open.back()->send(attack);
    }
  EXPECT_LT(worst_of_others(), 500ms * slower);
  const auto grown = resident() - before;
  fmt::print("K-03: {} KiB for {} connections\n", grown, open.size());
  EXPECT_LT(grown, static_cast<std::int64_t>(open.size()) * 48 * slower);
  EXPECT_EQ(requests().size(), 101u); // the good ones
}

// K-07: a flood of headers costs no more time than its bytes.
TEST_F(http_server_hostile, JudgesManyHeadersQuickly) {
  serve();
  std::string same;
  while (same.size() < 15'000)
    same += "a:\r\n";
  raw_client client{port()};
  const auto from = std::clock();
  for (int i = 0; i < 100; ++i) {
    raw_client one{port()};
    one.send("GET / HTTP/1.1\r\nHost: h\r\n" + same + "\r\n");
    EXPECT_EQ(one.receive()->status, 431);
  }
  EXPECT_LT(std::clock() - from, 2 * CLOCKS_PER_SEC * slower) << "CPU time";
}

// K-13: curl, which sends a gigabyte, is told why it may not.
TEST_F(http_server_hostile, TellsCurlWhyWhileItStillSends) {
  serve();
  for (const auto* framing : {"", "-H 'Transfer-Encoding: chunked'"}) {
    const auto got = testing::shell(fmt::format(
        "head -c 1073741824 /dev/zero | curl -sS -m 20 -X POST -H 'Expect:' {} "
        "-T - -o /dev/null -w '%{{http_code}}' http://127.0.0.1:{}/x",
        framing, port()));
    EXPECT_EQ(got.output.substr(0, 3), "413") << got.output;
  }
  EXPECT_TRUE(requests().empty());
}

} // namespace
} // namespace postrider
