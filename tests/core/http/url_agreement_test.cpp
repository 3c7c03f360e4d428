// J-14: no URL that is accepted leads elsewhere for another reader. The other
// one is curl's; an attacker looks for two that disagree.
#include "core/http/address.hpp"
#include "core/http/url.hpp"

#include <curl/curl.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <clocale>
#include <cstdlib>
#include <memory>
#include <random>
#include <string>

namespace postrider {
namespace {

struct place {
  std::string host;
  std::string port;
};

std::string part_of(CURLU* from, CURLUPart part, unsigned flags) {
  char* text = nullptr;
  std::string out;
  if (curl_url_get(from, part, &text, flags) == CURLUE_OK && text)
    out = text;
  curl_free(text);
  return out;
}

/// Where curl would go; nowhere when it refuses the text.
std::optional<place> by_curl(const std::string& text) {
  const std::unique_ptr<CURLU, void (*)(CURLU*)> read{curl_url(),
                                                      curl_url_cleanup};
  if (curl_url_set(read.get(), CURLUPART_URL, text.c_str(), 0) != CURLUE_OK)
    return std::nullopt;
  place out{part_of(read.get(), CURLUPART_HOST, CURLU_PUNYCODE),
            part_of(read.get(), CURLUPART_PORT, CURLU_DEFAULT_PORT)};
  std::transform(
      out.host.begin(), out.host.end(), out.host.begin(),
      [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  if (out.host.starts_with('['))
    out.host = out.host.substr(1, out.host.size() - 2);
  if (const auto address = parse_ip(out.host))
    out.host = to_string(*address);
  if (out.host.ends_with('.'))
    out.host.pop_back();
  return out;
}

/// Texts of the pieces that two readers have fallen out over, and of others.
class writer {
public:
  explicit writer(unsigned seed) : chance_{seed} {}

  std::string operator()() {
    std::string out{any(schemes)};
    if (one_in(6))
      out += any(odd);
    if (one_in(8))
      out += std::string{any(hosts)} + any(odd);
    out += any(hosts);
    while (one_in(3))
      out += any(odd);
    if (one_in(4))
      out += any(hosts);
    if (one_in(3))
      out += any(ports);
    out += any(paths);
    if (one_in(5) && !out.empty())
      out[chance_() % out.size()] = static_cast<char>(chance_() % 127 + 1);
    return out;
  }

private:
  template <std::size_t N>
  const char* any(const char* const (&from)[N]) {
    return from[chance_() % N];
  }
  bool one_in(unsigned n) { return chance_() % n == 0; }

  static constexpr const char* schemes[]{
      "http://", "https://", "http://", "https://", "HTTP://",
      "http:/",  "http:",    "//",      "http:///", "http:\\\\"};
  static constexpr const char* hosts[]{
      "example.com",   "127.0.0.1",  "[::1]",
      "0x7f.1",        "a.b-c_d.ef", "[::ffff:1.2.3.4]",
      "2130706433",    "localhost",  "xn--bcher-kva.example",
      "1.2.3.4.",      "EXAMPLE.",   "b\u00fccher.example",
      "[fe80::1%25lo]"};
  static constexpr const char* odd[]{
      "@",        "#", "?",  "/", "\\", ":",  "%40",     "%2f", "%00",
      ";",        "&", "..", ".", " ",  "\t", "\r",      "\n",  ",",
      "|",        "^", "'",  "[", "]",  "{",  "*",       "%23", "=",
      "\xc2\xad", "$", "!",  "a", "0",  "x",  "user:pw@"};
  static constexpr const char* ports[]{":80", ":443",   ":8443", ":0",
                                       ":",   ":65536", ":080",  ":80a",
                                       ":-1", ":+80",   ":8 0",  ":80:81"};
  static constexpr const char* paths[]{"",         "/",     "/a/../b", "?x=1",
                                       "/%2e%2e/", "#frag", "/@x",     "/a?b#c",
                                       "//other",  "\\x",   "/ ",      "/:81"};

  std::mt19937 chance_;
};

TEST(UrlAgreement, OfWhatIsAcceptedHasOneHostForEveryReader) {
  const bool all = std::getenv("POSTRIDER_LONG") != nullptr;
  const int many = all ? 10'000'000 : 500'000;
  // Curl reads names of other scripts by the locale.
  ASSERT_NE(std::setlocale(LC_CTYPE, "C.UTF-8"), nullptr);
  writer next{20'261'217};
  int accepted = 0;
  int agreed = 0;
  for (int i = 0; i < many; ++i) {
    const auto text = next();
    const auto ours = parse_url(text);
    const auto* one = std::get_if<url>(&ours);
    if (!one)
      continue;
    ++accepted;
    const auto theirs = by_curl(text);
    if (!theirs || theirs->host.empty())
      continue; // whoever refuses it goes nowhere
    ++agreed;
    ASSERT_EQ(one->host, theirs->host) << text;
    ASSERT_EQ(std::to_string(one->port), theirs->port) << text;
  }
  std::printf("J-14: %d texts, %d accepted, %d of them by curl too\n", many,
              accepted, agreed);
  EXPECT_GT(agreed, many / 50);
  EXPECT_GT(agreed, accepted * 9 / 10);
}

} // namespace
} // namespace postrider
