#pragma once

#include <array>
#include <cstdint>
#include <string>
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

/// HMAC-SHA1, as 20 raw bytes. Keeps nothing.
std::array<char, 20> hmac_sha1(std::string_view key, std::string_view head,
                               std::string_view body);

enum class hmac_digest : std::uint8_t { sha256, sha1, sha512 };
inline constexpr std::array<std::string_view, 3> digest_names{"sha256", "sha1",
                                                              "sha512"};

/// One of the above, chosen at run time.
std::string hmac_with(hmac_digest algorithm, std::string_view key,
                      std::string_view head, std::string_view body);

} // namespace postrider
