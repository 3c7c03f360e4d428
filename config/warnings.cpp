#include "config/warnings.hpp"

#include "config/size.hpp"
#include "core/crypto/pem.hpp"
#include "core/http/address.hpp"

#include <fmt/format.h>

#include <array>

namespace postrider::config {

namespace {

using found = std::vector<std::pair<std::string, std::string>>;

bool covers(const ip_network& network, std::string_view address) {
  return network.contains(*parse_ip(address));
}

void judge_allowed(const std::string& text, found& out) {
  const auto network = parse_network(text);
  if (!network)
    return;
  // Where clouds give out the machine's own credentials.
  static constexpr std::array metadata{"169.254.169.254", "fd00:ec2::254",
                                       "168.63.129.16", "100.100.100.200"};
  if (network->prefix == 0) {
    out.emplace_back(
        "guard.allow",
        fmt::format("contains {}: anyone who can create an endpoint can reach "
                    "every internal host (SSRF)",
                    text));
    return;
  }
  for (const auto* address : metadata)
    if (covers(*network, address)) {
      out.emplace_back("guard.allow",
                       fmt::format("{} contains {}: endpoints can reach the "
                                   "cloud metadata service (SSRF)",
                                   text, address));
      return;
    }
}

} // namespace

std::vector<std::pair<std::string, std::string>> doubts(const config& whole) {
  found out;
  for (const auto& one : whole.guard.allow)
    judge_allowed(one, out);
  for (const auto& text : whole.api.trusted_proxies)
    if (const auto network = parse_network(text);
        network && network->prefix == 0)
      out.emplace_back(
          "api.trusted_proxies",
          fmt::format("contains {}: any client can forge its address", text));
  // Not an error, since the node should still start and deliver.
  if (const auto error = pem::validity_error(whole.api.tls_certificate,
                                             std::chrono::system_clock::now()))
    out.emplace_back("api.tls_certificate_file", *error);
  if (whole.smtp.port == 465 && whole.smtp.tls != "implicit")
    out.emplace_back("smtp.port", "465 usually needs smtp.tls = \"implicit\"");
  if (whole.http.proxy_resolves && whole.http.proxy.empty())
    out.emplace_back("http.proxy_resolves", "has no effect without http.proxy");
  if (whole.shutdown.timeout < whole.http.timeout)
    out.emplace_back("shutdown.timeout",
                     fmt::format("{} is shorter than http.timeout ({}): "
                                 "shutdown may abort in-flight requests",
                                 render_duration(whole.shutdown.timeout),
                                 render_duration(whole.http.timeout)));
  return out;
}

std::vector<fault> upgrade_warnings(const reading& read) {
  const auto limit = read.whole.api.max_body;
  if (!read.origins.contains("api.max_body")
      || read.origins.contains("incoming.max_body")
      || limit >= default_incoming_max_body)
    return {};
  auto out = read.about(
      "api.max_body",
      fmt::format("no longer limits webhook sources, which accept up to {}: "
                  "set incoming.max_body to {} to limit them too, or to 0B to "
                  "keep their providers' limits",
                  render_size(default_incoming_max_body), render_size(limit)));
  out.warning = true;
  out.advisory = true;
  return {out};
}

std::optional<fault> proxy_warning(const reading& read) {
  if (!read.whole.http.proxy_resolves || read.whole.http.proxy.empty())
    return std::nullopt;
  auto out = read.about("http.proxy_resolves",
                        "the proxy is responsible for SSRF protection: this "
                        "node cannot check where host names lead, so the proxy "
                        "must deny internal addresses");
  out.warning = true;
  out.advisory = true;
  return out;
}

} // namespace postrider::config
