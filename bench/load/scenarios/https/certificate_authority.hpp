#pragma once

#include <memory>
#include <string>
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

private:
  struct state;
  std::unique_ptr<state> state_;
};

} // namespace postrider::app
