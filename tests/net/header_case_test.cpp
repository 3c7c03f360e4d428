// The case of header names, which must not depend on a request's size. The
// server answers 200 over HTTP/2 and 201 over HTTP/1.1.
#include "net/client/http1/request_head.hpp"
#include "tests/net/http2_fixture.hpp"
#include "tests/support/certificates.hpp"

namespace postrider::net {
namespace {

class HeaderCase : public Http2 {
protected:
  static http_request signed_request(const std::string& url, std::size_t size) {
    auto request = request_to(url, std::string(size, 'x'));
    request.headers.add("X-Hub-Signature", "Mixed:Case");
    request.connect_timeout = request.timeout = 25s;
    request.http2 = true;
    return request;
  }

  /// The signature's header line as it last arrived over HTTP/1.1.
  static std::string last_line(const http2_server& server) {
    const auto head = server.last_http1_head();
    const auto end = head.find("Mixed:Case");
    if (end == std::string::npos)
      return {};
    const auto begin = head.rfind('\n', end) + 1;
    return head.substr(begin, head.find('\r', begin) - begin);
  }

  static constexpr auto lower = "x-hub-signature: Mixed:Case";
  static constexpr auto as_given = "X-Hub-Signature: Mixed:Case";
  const http2_server both{at_first(answer_all),
                          http2_server::http1_offer::selected};
};

TEST_F(HeaderCase, IsLowerEvenIfTheFirstBodyIsLarge) {
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(post(client, signed_request(both.url(), 70'000)).status, 201);
    EXPECT_EQ(last_line(both), lower);
    EXPECT_EQ(post(client, signed_request(both.url(), 100)).status, 200);
  }
  EXPECT_EQ(both.accepted(), 2);
}

TEST_F(HeaderCase, IsLowerIfTheHeadIsTooLargeForHttp2) {
  auto request = signed_request(both.url(), 100);
  request.headers.add("X-Padding", std::string(9'000, 'p'));
  EXPECT_EQ(post(client, request).status, 201);
  EXPECT_EQ(last_line(both), lower);
}

TEST_F(HeaderCase, IsLowerAfterTheServerHasAskedForHttp1) {
  const http2_server server{at_first([](http2_peer& peer) {
                              while (const auto request = peer.next_request())
                                peer.reset(request->id,
                                           NGHTTP2_HTTP_1_1_REQUIRED);
                            }),
                            http2_server::http1_offer::selected};
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(post(client, signed_request(server.url(), 100)).status, 201);
    EXPECT_EQ(last_line(server), lower);
  }
}

TEST_F(HeaderCase, StaysWithHttp2OffEvenOnASharedConnection) {
  auto request = signed_request(both.url(), 70'000);
  ASSERT_EQ(post(client, request).status, 201);
  request.http2 = false;
  EXPECT_TRUE(post(client, request).connection_reused);
  EXPECT_EQ(last_line(both), as_given);
}

TEST(HeaderCaseWithoutHttp2, StaysAndCostsNoConnection) {
  testing::certificates authority;
  const auto files = authority.issue({.names = {"IP:127.0.0.1"}});
  receiver::options secured;
  secured.tls = true;
  secured.certificate = files.certificate;
  secured.key = files.key;
  const receiver there{always(answer(200)), secured};
  auto options = loopback_allowed();
  options.ca_file = authority.ca_file();
  http_client client{options};
  for (const std::size_t size : {70'000U, 100U, 70'000U}) {
    auto request = request_to(there.url(), std::string(size, 'x'));
    request.headers.add("X-Hub-Signature", "1");
    request.http2 = true;
    ASSERT_EQ(post(client, request).status, 200);
    EXPECT_EQ(std::ranges::count(there.arrivals().back().headers,
                                 "X-Hub-Signature", &header::name),
              1);
  }
  EXPECT_EQ(there.connections(), 1);
}

TEST(RequestHead, LowersOnlyNames) {
  auto request = request_to("http://shop.example/A:B?C");
  request.headers = {{"X-One", "Two: Three"}};
  std::string head;
  client::write_request_head(request, head, {.lower_case = true});
  EXPECT_EQ(head, "POST /A:B?C HTTP/1.1\r\nhost: shop.example\r\n"
                  "x-one: Two: Three\r\ncontent-length: 2\r\n\r\n");
}

} // namespace
} // namespace postrider::net
