#include "api/endpoints/target_url.hpp"

#include "core/http/url.hpp"
#include "net/this_machine.hpp"

namespace postrider::api {

std::optional<url_refusal> refuse_target(const std::string& text,
                                         const address_guard& guard) {
  constexpr std::string_view blocked = "address_blocked";
  const auto parsed = parse_url(text);
  if (const auto* fault = std::get_if<url_fault>(&parsed))
    return url_refusal{"bad_url", fault->what};
  const auto& target = std::get<url>(parsed);
  if (auto why = guard.refuse_port(target.port))
    return url_refusal{blocked, "port " + std::to_string(target.port)
                                    + " is blocked by SSRF protection"};
  if (target.literal)
    if (const auto address = parse_ip(target.host))
      if (const auto why =
              guard.refuse({*address, target.port,
                            net::is_this_machine(*address).value_or(false)}))
        return url_refusal{blocked, target.host
                                        + " is blocked by SSRF protection: "
                                        + std::string{*why}};
  // No network that is not public may be called: it could only be refused
  // later, at every delivery.
  if (target.local_name() && guard.allow.empty())
    return url_refusal{blocked, target.host
                                    + " is an internal host name, blocked by "
                                      "SSRF protection (guard.allow)"};
  return std::nullopt;
}

} // namespace postrider::api
