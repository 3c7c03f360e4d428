#pragma once

#include "tests/support/certificates.hpp"

#include <string>

// With POSTRIDER_TEST_HTTP2 set, every `receiver` uses TLS, prefers HTTP/2 and
// plays its HTTP/1.1 scripts as frames, and the tests' clients and nodes trust
// it. `postrider_test_over_http2` registers tests a second time in this mode.
namespace postrider::testing {

bool over_http2();

/// For 127.0.0.1 and localhost.
const certificate_files& http2_mode_certificate();
/// Empty unless `over_http2`.
std::string http2_mode_ca_file();

} // namespace postrider::testing
