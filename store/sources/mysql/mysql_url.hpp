#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace postrider::store {

struct mysql_url {
  enum class tls_mode : std::uint8_t {
    disabled,
    preferred,
    required,
    verify_ca,
    verify_identity
  };

  std::string user;
  std::string password;
  std::string host = "localhost";
  std::uint16_t port = 3306;
  std::string database;
  std::string socket; ///< replaces host and port
  tls_mode tls = tls_mode::preferred;
  std::string ca_file;
  std::string cert_file;
  std::string key_file;
  std::string fingerprint; ///< SHA-1 of the server's certificate, in hex
};

/// Reads `mysql://user:password@host:port/database?name=value`, or the same
/// with `mariadb://`. Throws `error`, whose text quotes no part of the URL.
mysql_url parse_mysql_url(std::string_view text);

} // namespace postrider::store
