#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace postrider::app {

/// A throwaway root and intermediate CA. Keys are RSA 2048, as on most public
/// servers. Results are PEM. Throws `std::runtime_error`.
class certificate_authority {
public:
  certificate_authority();
  ~certificate_authority();
  certificate_authority(const certificate_authority&) = delete;
  certificate_authority& operator=(const certificate_authority&) = delete;

  std::string root() const;
  /// The private key of every server certificate.
  std::string server_key() const;
  /// A server certificate for these IP addresses, then the intermediate.
  std::string issue(const std::vector<std::string>& addresses);
  /// A client certificate and its RSA key of 4096, 6144, 8192, 12288 or 16384
  /// bits. The key is no secret: finding such primes takes minutes, so it is
  /// made of published ones.
  std::pair<std::string, std::string> issue_client(int bits);

private:
  struct state;
  std::unique_ptr<state> state_;
};

} // namespace postrider::app
