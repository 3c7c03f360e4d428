#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <variant>

namespace postrider {

/// A certificate of ours and its private key, shown to receivers that ask for
/// one (mutual TLS). Both in PEM.
struct client_identity {
  std::string certificate; ///< the leaf first, then those that lead to a root
  std::string key;         ///< never log it
  /// Requests share connections only where this is the same.
  std::string id;
};

/// Judges what somebody gave: certificates and an unencrypted key in PEM that
/// belong together, and are not expired at `now`. `owner` goes into the id.
/// Says what is wrong, never the key.
std::variant<client_identity, std::string>
read_client_identity(std::string_view certificate, std::string_view key,
                     std::string_view owner, std::chrono::sys_seconds now);

} // namespace postrider
