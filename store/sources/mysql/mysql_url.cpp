#include "store/sources/mysql/mysql_url.hpp"

#include "core/http/percent_encoding.hpp"
#include "store/error.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <optional>

namespace postrider::store {

namespace {

[[noreturn]] void reject_mysql_url(const std::string& reason) {
  throw error{error::kind::broken, "invalid database URL: " + reason};
}

/// Removes and returns what precedes the first `separator`, or everything.
std::string_view take_until(std::string_view& text, char separator) {
  const auto head = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(head.size() + 1, text.size()));
  return head;
}

std::string percent_decoded(std::string_view text) {
  auto out = percent_decode(text);
  if (!out)
    reject_mysql_url("it must be UTF-8, and a % must be written as %25");
  return *std::move(out);
}

void read_mysql_address(std::string_view text, mysql_url& url) {
  const auto colon = text.rfind(':');
  if (colon != text.npos && !text.ends_with(']')) {
    const auto* end = text.data() + text.size();
    const auto read = std::from_chars(text.data() + colon + 1, end, url.port);
    if (read.ec != std::errc{} || read.ptr != end || url.port == 0)
      reject_mysql_url("the port must be a number from 1 to 65535");
    text = text.substr(0, colon);
  }
  if (text.starts_with('[') && text.ends_with(']'))
    text = text.substr(1, text.size() - 2);
  if (!text.empty())
    url.host = percent_decoded(text);
}

mysql_url::tls_mode mysql_tls_mode(std::string name) {
  for (auto& c : name)
    c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  if (name == "DISABLED")
    return mysql_url::tls_mode::disabled;
  if (name == "PREFERRED")
    return mysql_url::tls_mode::preferred;
  if (name == "REQUIRED")
    return mysql_url::tls_mode::required;
  if (name == "VERIFY_CA")
    return mysql_url::tls_mode::verify_ca;
  if (name != "VERIFY_IDENTITY")
    reject_mysql_url("ssl-mode must be DISABLED, PREFERRED, REQUIRED, "
                     "VERIFY_CA or VERIFY_IDENTITY");
  return mysql_url::tls_mode::verify_identity;
}

std::string mysql_fingerprint(std::string text) {
  std::erase(text, ':');
  if (text.size() != 40
      || std::ranges::any_of(text, [](char c) { return hex_value(c) < 0; }))
    reject_mysql_url("ssl-fp must be the certificate's SHA-1 fingerprint, as "
                     "40 hexadecimal digits");
  return text;
}

void read_mysql_parameters(std::string_view query, mysql_url& url) {
  std::optional<mysql_url::tls_mode> tls;
  while (!query.empty()) {
    auto parameter = take_until(query, '&');
    const auto name = take_until(parameter, '=');
    const auto value = percent_decoded(parameter);
    if (name == "socket")
      url.socket = value;
    else if (name == "ssl-mode")
      tls = mysql_tls_mode(value);
    else if (name == "ssl-ca")
      url.ca_file = value;
    else if (name == "ssl-cert")
      url.cert_file = value;
    else if (name == "ssl-key")
      url.key_file = value;
    else if (name == "ssl-fp")
      url.fingerprint = mysql_fingerprint(value);
    // A Doctrine application's own URL usually has these two.
    else if (name != "charset" && name != "serverVersion")
      reject_mysql_url("the parameters are socket, ssl-mode, ssl-ca, ssl-fp, "
                       "ssl-cert and ssl-key");
  }
  if (!url.ca_file.empty())
    url.tls = mysql_url::tls_mode::verify_identity;
  url.tls = tls.value_or(url.tls);
  // Anyone can get a certificate from the system's authorities.
  if (url.tls == mysql_url::tls_mode::verify_ca && url.ca_file.empty())
    reject_mysql_url("ssl-mode=VERIFY_CA needs ssl-ca, such as the ca.pem in "
                     "the server's data directory");
  if (url.fingerprint.empty())
    return;
  if (url.tls == mysql_url::tls_mode::disabled)
    reject_mysql_url("ssl-fp needs TLS, but ssl-mode is DISABLED");
  url.tls = std::max(url.tls, mysql_url::tls_mode::required);
}

} // namespace

mysql_url parse_mysql_url(std::string_view text) {
  if (!text.starts_with("mysql://") && !text.starts_with("mariadb://"))
    reject_mysql_url("it must start with mysql:// or mariadb://");
  text.remove_prefix(text.find("//") + 2);
  if (text.find('@', text.find_first_of("/?")) != text.npos)
    reject_mysql_url("percent-encode special characters in the password");
  mysql_url url;
  auto path = take_until(text, '?');
  auto authority = take_until(path, '/');
  if (const auto at = authority.rfind('@'); at != authority.npos) {
    auto login = authority.substr(0, at);
    url.user = percent_decoded(take_until(login, ':'));
    url.password = percent_decoded(login);
    authority.remove_prefix(at + 1);
  }
  read_mysql_address(authority, url);
  url.database = percent_decoded(path);
  read_mysql_parameters(text, url);
  return url;
}

} // namespace postrider::store
