#include "api/endpoints/target_url.hpp"

#include "core/destination.hpp"
#include "net/this_machine.hpp"

namespace postrider::api {

namespace {

std::optional<url_refusal> refuse_server(const url& target,
                                         const address_guard& guard) {
  constexpr std::string_view blocked = "address_blocked";
  const std::string allowlist = target.broker ? "guard.brokers" : "guard.allow";
  if (host_may_be_credential(target) && guard.allow.empty())
    return url_refusal{blocked,
                       "has an internal host name, blocked by SSRF protection ("
                           + allowlist + "); " + unencoded_slash_hint};
  if (auto why = guard.refuse_port(target.port))
    return url_refusal{blocked, "port " + std::to_string(target.port)
                                    + " is blocked by SSRF protection"};
  if (target.literal)
    if (const auto address = parse_ip(target.host))
      if (const auto why =
              guard.refuse({*address, target.port,
                            net::is_this_machine(*address).value_or(false)}))
        return url_refusal{blocked,
                           target.host + " is blocked by SSRF protection: "
                               + std::string{*why}
                               + (target.broker ? " (" + allowlist + ")" : "")};
  // No network that is not public may be called: it could only be refused
  // later, at every delivery.
  if (target.local_name() && guard.allow.empty())
    return url_refusal{blocked, target.host
                                    + " is an internal host name, blocked by "
                                      "SSRF protection ("
                                    + allowlist + ")"};
  return std::nullopt;
}

} // namespace

std::optional<url_refusal> refuse_target(const std::string& text,
                                         const address_guard& guard,
                                         bool for_broker) {
  auto parsed = parse_destination(text);
  if (const auto* fault = std::get_if<url_fault>(&parsed))
    return url_refusal{"bad_url", fault->what};
  for (auto& server : std::get<destination_url>(parsed).servers) {
    server.broker = server.broker || for_broker;
    if (auto why =
            refuse_server(server, server.broker ? guard.for_brokers() : guard))
      return why;
  }
  return std::nullopt;
}

bool host_may_be_credential(const url& server) {
  return !server.literal && server.host.find('.') == std::string::npos
         && server.host != "localhost"
         && server.target.find('@') < server.target.find('?');
}

} // namespace postrider::api
