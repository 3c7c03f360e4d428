#include "core/crypto/ca_bundle.hpp"

#include "tests/support/certificates.hpp"
#include "tests/support/pem_text.hpp"

#include <gtest/gtest.h>

#include <random>
#include <utility>
#include <vector>

namespace postrider {
namespace {

class CaBundle : public ::testing::Test {
protected:
  /// The canonical text, or the error.
  static std::string parsed(std::string_view text) {
    const auto read = read_ca_bundle(text, "a");
    const auto* bundle = std::get_if<ca_bundle>(&read);
    return bundle != nullptr ? bundle->pem : std::get<std::string>(read);
  }
  static std::string with_breaks(std::string_view text, std::string_view to) {
    std::string out;
    for (const char c : text)
      out += c == '\n' ? std::string{to} : std::string{c};
    return out;
  }
  std::string issued(const testing::certificate_request& request) {
    return testing::pem_text(authority.issue(request).certificate);
  }

  testing::certificates authority;
  const std::string root = testing::pem_text(authority.ca_file());
  const std::string two = root + issued({});
  const std::vector<std::string> breaks{
      "\n",     "\r\n", "\r",    "\n\n", "\n    ", "\\n",
      "\\r\\n", " ",    " \n\t", "",     "\\\\n",  "\n\xC2\xA0"};
};

TEST_F(CaBundle, ReadsPastedTextAsTheCleanFile) {
  for (const auto& each : breaks)
    EXPECT_EQ(parsed(with_breaks(two, each)), two) << each;
  EXPECT_EQ(parsed("\xEF\xBB\xBF" + two), two);
  EXPECT_EQ(parsed("\"" + with_breaks(two, "\\n") + "\""), two);
  EXPECT_EQ(parsed("Bag Attributes\n  subject=/CN=a\n" + root + "# again\n"
                   + root + "Regards"),
            root + root);
}

TEST_F(CaBundle, ReadsAnyMixOfLineBreaks) {
  for (unsigned seed = 1; seed <= 100; ++seed) {
    std::mt19937 random{seed};
    std::string text;
    for (const char c : two)
      text += c == '\n' ? breaks[random() % breaks.size()] : std::string{c};
    ASSERT_EQ(parsed(text), two) << "seed " << seed << '\n' << text;
  }
}

TEST_F(CaBundle, NamesWhatIsWrong) {
  const auto key = testing::pem_text(authority.issue({}).key);
  const std::vector<std::pair<std::string, std::string>> cases{
      {"", "has no -----BEGIN CERTIFICATE-----"},
      {"/etc/ssl/ca.pem", "has no -----BEGIN CERTIFICATE-----"},
      {"\x30\x82\x01\x02\x02\x01", "is binary DER"},
      {key, "contains a private key"},
      {root + key, "contains a private key"},
      {two.substr(0, two.size() - 40), "damaged or truncated"},
      {two.substr(30), "damaged or truncated"},
      {root.substr(0, 100) + root.substr(165), "damaged or truncated"},
      {issued({.weak_key = true}), "too weak"},
      {root + std::string(ca_bundle::max_input_size, ' '), "than 32 KiB"}};
  for (const auto& [text, error] : cases)
    EXPECT_NE(parsed(text).find(error), std::string::npos)
        << error << ": " << parsed(text);
}

TEST_F(CaBundle, LimitsCountAndSize) {
  std::string ten;
  for (std::size_t i = 0; i < ca_bundle::max_certificates; ++i)
    ten += root;
  EXPECT_EQ(parsed(ten), ten);
  EXPECT_TRUE(parsed(ten + root).starts_with("has more than 10 certificates"));
  const auto large = issued({.names = {"DNS:" + std::string(12'000, 'a')}});
  EXPECT_EQ(parsed(with_breaks(large, "\r\n" + std::string(80, ' '))), large);
  EXPECT_TRUE(parsed(large + large).starts_with("is larger than 32 KiB"));
}

TEST_F(CaBundle, AcceptsAnExpiredCertificate) {
  const auto expired = issued({.valid_from_days = -9, .valid_to_days = -2});
  EXPECT_EQ(parsed(expired), expired);
}

TEST_F(CaBundle, IdDependsOnOwnerAndCertificatesOnly) {
  const auto id = stored_ca_bundle(root, "a").id;
  const auto read = read_ca_bundle(with_breaks(root, "\r\n"), "a");
  EXPECT_EQ(std::get<ca_bundle>(read).id, id);
  EXPECT_NE(stored_ca_bundle(root, "b").id, id);
  EXPECT_NE(stored_ca_bundle(two, "a").id, id);
}

} // namespace
} // namespace postrider
