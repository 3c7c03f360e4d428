#include "cli/config/connect_check.hpp"

#include "config/render.hpp"
#include "net/http_client.hpp"
#include "net/http_server.hpp"
#include "net/smtp/smtp_client.hpp"
#include "node/engine_settings.hpp"

#include <exception>
#include <string>

namespace postrider::app {

namespace {

using store::finding;
using grade = finding::grade;

finding check_trust(const config::config& with) {
  const auto& file = with.http.ca_file;
  try {
    net::make_settings(live_options(with).http);
    return {"ca_file", grade::good,
            file.empty() ? "using the system trust store"
                         : file + " is readable"};
  } catch (const std::exception& fault) {
    return {"ca_file", grade::bad, fault.what()};
  }
}

/// Binds and lets go again. A node that runs already has it.
finding check_listener(const std::string& key,
                       const config::listen_config& where) {
  net::http_server_options options;
  options.address = where.address;
  options.port = where.port;
  try {
    const net::http_server bound{std::move(options), {}};
    return {key, grade::good, config::to_string(where) + " is free"};
  } catch (const std::exception& fault) {
    return {key, grade::bad, fault.what()};
  }
}

finding check_mail_server(const smtp_settings& server) {
  const auto url = net::smtp_url(server);
  const auto result = net::probe_smtp(server);
  if (result.what != net::smtp_result::status::accepted)
    return {"smtp", grade::bad, url + ": " + result.error};
  if (!server.user.empty() && !result.logged_in)
    return {"smtp", grade::doubtful,
            url + " offers no login, so smtp.user is not used"};
  return {"smtp", grade::good,
          url + (result.logged_in ? " accepts the login" : " responds")};
}

} // namespace

std::vector<finding> check_connections(const config::config& with) {
  std::vector<finding> out;
  if (!with.storage.url.empty())
    out = store::inspect(with.storage.url, with.storage.secret_key);
  out.push_back(check_trust(with));
  out.push_back(check_listener("api.listen", with.api.listen));
  out.push_back(check_listener("admin.listen", with.admin));
  if (!with.incoming.address.empty())
    out.push_back(check_listener("incoming.listen", with.incoming));
  if (!with.smtp.host.empty())
    out.push_back(check_mail_server(with.smtp));
  return out;
}

} // namespace postrider::app
