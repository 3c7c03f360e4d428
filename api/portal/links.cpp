#include "api/portal/links.hpp"

#include "api/auth/auth.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "core/portal/setting_values.hpp"

namespace postrider::api {

namespace {

/// Empty if it is not configured and the Host header is unusable.
std::string portal_base_url(const call& request) {
  const auto& options = request.on->options;
  auto base = options.portal.url;
  const std::string host{request.request.find("host").value_or("")};
  if (base.empty() && host.find('/') == std::string::npos)
    portal::parse_base_url((options.tls ? "https://" : "http://") + host, base);
  return base;
}

} // namespace

void read_link_lifetime(object_reader& body, std::string_view name,
                        store::new_portal_link& into) {
  using link = store::new_portal_link;
  if (const auto ms = body.seconds(name, link::min_lifetime.count(),
                                   link::max_lifetime.count()))
    into.lifetime =
        std::chrono::ceil<std::chrono::seconds>(std::chrono::milliseconds{*ms});
}

std::optional<issued_link> issue_link(call& request, store::catalog& db,
                                      store::new_portal_link wanted) {
  const auto base = portal_base_url(request);
  if (base.empty()) {
    answer(request, problem{400, "malformed_request",
                            "the link's URL cannot be derived from the Host "
                            "header: set portal.url"});
    return std::nullopt;
  }
  const auto token = std::string{portal_token_prefix}
                     + encode_hex(random_bytes(key_digits / 2));
  wanted.tenant = request.parameter;
  wanted.digest = sha256(token);
  const auto row = store::create_portal_link(db, wanted);
  if (!row) {
    answer(request, no_tenant());
    return std::nullopt;
  }
  // Browsers send a fragment neither to the server nor as a referrer.
  return issued_link{*row, token, base + "/ui/portal#token=" + token};
}

void sign_out(call_ptr request) {
  if (!request->who.portal)
    return answer(*request,
                  problem{409, "wrong_state",
                          "only a portal token can sign out; revoke an API key "
                          "with DELETE /v1/api-keys/{id}"});
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    store::revoke_portal_links(db, {*of.who.tenant, of.who.portal->link});
    answer(of, net::server_response{204, {}, {}});
  });
}

} // namespace postrider::api
