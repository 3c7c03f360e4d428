#pragma once

#include <chrono>
#include <cstddef>
#include <string>

namespace postrider {

/// The `[smtp]` section.
struct smtp_settings {
  std::string host;             ///< empty: no mail is sent
  std::size_t port = 0;         ///< 0: the usual one for `tls`
  std::string tls = "starttls"; ///< starttls | implicit | none
  std::string ca_file;
  std::string user;
  std::string password; ///< never log it
  std::string from;     ///< accepted by `mail::parse_mailbox`
  std::chrono::milliseconds timeout{30'000};

  friend bool operator==(const smtp_settings&, const smtp_settings&) = default;
};

/// The `[notifications]` section.
struct notification_settings {
  std::chrono::milliseconds failing_after = std::chrono::minutes{15};
  std::chrono::milliseconds recovered_after = std::chrono::minutes{5};
  std::chrono::milliseconds warn_before = std::chrono::hours{24};
  std::chrono::milliseconds interval = std::chrono::minutes{15};
  std::string link; ///< accepted by `mail::parse_link`, or empty
};

} // namespace postrider
