#include "tests/support/http2_mode.hpp"

#include <cstdlib>

namespace postrider::testing {

namespace {

certificates& http2_authority() {
  static certificates made;
  return made;
}

} // namespace

bool over_http2() {
  static const bool set = std::getenv("POSTRIDER_TEST_HTTP2") != nullptr;
  return set;
}

const certificate_files& http2_mode_certificate() {
  static const auto files =
      http2_authority().issue({.names = {"IP:127.0.0.1", "DNS:localhost"}});
  return files;
}

std::string http2_mode_ca_file() {
  return over_http2() ? http2_authority().ca_file() : "";
}

} // namespace postrider::testing
