#pragma once

#include <array>
#include <string_view>

namespace postrider {

/// HMAC-SHA256 over `head` followed by `body`, as 32 raw bytes. Keeps the
/// keyed contexts of the secrets that this thread used last, a bounded number.
/// Thread-safe. Throws std::runtime_error when OpenSSL fails.
std::array<char, 32> hmac_sha256(std::string_view key, std::string_view head,
                                 std::string_view body);

/// HMAC-SHA512, as 64 raw bytes. Keeps nothing.
std::array<char, 64> hmac_sha512(std::string_view key, std::string_view head,
                                 std::string_view body);

/// HMAC-SHA1, as 20 raw bytes, to verify other senders. Keeps nothing.
std::array<char, 20> hmac_sha1(std::string_view key, std::string_view head,
                               std::string_view body);

} // namespace postrider
