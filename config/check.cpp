#include "config/check.hpp"

#include "config/size.hpp"
#include "core/crypto/pem.hpp"
#include "core/notifications/mailbox.hpp"

#include <fmt/format.h>

namespace postrider::config {

using namespace std::chrono_literals;

namespace {

void check_api(const api_config& api,
               std::vector<std::pair<std::string, std::string>>& faults) {
  if (api.max_buffered_bytes != 0 && api.max_buffered_bytes < 8 * api.max_body)
    faults.emplace_back(
        "api.max_buffered_bytes",
        fmt::format("{} is too small for api.max_body ({}): use at least {}",
                    render_size(api.max_buffered_bytes),
                    render_size(api.max_body), render_size(8 * api.max_body)));
  if (api.tls_certificate.empty() && api.tls_key.empty())
    return;
  if (api.tls_key.empty())
    faults.emplace_back("api.tls_certificate_file",
                        "requires api.tls_key_file");
  else if (api.tls_certificate.empty())
    faults.emplace_back("api.tls_key_file",
                        "requires api.tls_certificate_file");
  else if (const auto error = pem::pair_error(api.tls_certificate, api.tls_key))
    faults.emplace_back("api.tls_key_file", *error);
}

void check_smtp(const smtp_settings& smtp,
                std::vector<std::pair<std::string, std::string>>& faults) {
  if (smtp.host.empty())
    return;
  if (smtp.from.empty())
    faults.emplace_back("smtp.host", "requires smtp.from");
  if (smtp.user.empty() && !smtp.password.empty())
    faults.emplace_back("smtp.password", "requires smtp.user");
  if (!smtp.user.empty() && smtp.password.empty())
    faults.emplace_back("smtp.user", "requires smtp.password_file");
  if (!smtp.user.empty() && smtp.tls == "none"
      && !mail::is_loopback_host(smtp.host))
    faults.emplace_back("smtp.tls",
                        "none would send the password over the network in "
                        "clear text: use starttls or implicit");
}

} // namespace

std::vector<std::pair<std::string, std::string>> check(const config& whole) {
  std::vector<std::pair<std::string, std::string>> faults;
  const auto& delivery = whole.delivery;
  if (delivery.heartbeat * 3 > delivery.lease)
    faults.emplace_back(
        "delivery.heartbeat",
        fmt::format("{} is more than a third of delivery.lease ({}): one "
                    "missed heartbeat could expire the leases",
                    render_duration(delivery.heartbeat),
                    render_duration(delivery.lease)));
  if (delivery.lease <= whole.http.timeout)
    faults.emplace_back(
        "delivery.lease",
        fmt::format(
            "{} is not longer than http.timeout ({}): a node that "
            "cannot renew its leases would abort requests before their timeout",
            render_duration(delivery.lease),
            render_duration(whole.http.timeout)));
  if (delivery.stalled_after > 0ms && delivery.stalled_after < 1s)
    faults.emplace_back(
        "delivery.stalled_after",
        fmt::format(
            "{} is below 1s: a busy machine would be reported as stalled",
            render_duration(delivery.stalled_after)));
  if (delivery.poll_min > delivery.poll_max)
    faults.emplace_back("delivery.poll_min",
                        fmt::format("{} is above delivery.poll_max ({})",
                                    render_duration(delivery.poll_min),
                                    render_duration(delivery.poll_max)));
  if (delivery.per_endpoint > delivery.window)
    faults.emplace_back("delivery.per_endpoint",
                        fmt::format("{} is above delivery.window ({})",
                                    delivery.per_endpoint, delivery.window));
  if (whole.http.connect_timeout > whole.http.timeout)
    faults.emplace_back("http.connect_timeout",
                        fmt::format("{} is above http.timeout ({})",
                                    render_duration(whole.http.connect_timeout),
                                    render_duration(whole.http.timeout)));
  if (whole.http.response_excerpt > whole.http.response_limit)
    faults.emplace_back("http.response_excerpt",
                        fmt::format("{} is above http.response_limit ({})",
                                    render_size(whole.http.response_excerpt),
                                    render_size(whole.http.response_limit)));
  if (whole.api.listen.port != 0 && whole.api.listen.port == whole.admin.port
      && whole.api.listen.address == whole.admin.address)
    faults.emplace_back("admin.listen",
                        "is the same address and port as api.listen");
  for (const auto& [name, other] :
       {std::pair{"api", whole.api.listen}, {"admin", whole.admin}})
    if (other.port != 0 && other.port == whole.incoming.port
        && other.address == whole.incoming.address)
      faults.emplace_back(
          "incoming.listen",
          fmt::format("is the same address and port as {}.listen", name));
  check_api(whole.api, faults);
  check_smtp(whole.smtp, faults);
  return faults;
}

} // namespace postrider::config
