#include "api/portal/links.hpp"
#include "api/routes.hpp"
#include "api/svix/app_draft.hpp"
#include "api/svix/parts.hpp"

#include <algorithm>

namespace postrider::api::svix {

namespace {

struct portal_access_draft {
  store::new_portal_link link;
  std::optional<app_draft> application; ///< created if it does not exist
};

/// A link is either read-only or not, so a set of capabilities in between is
/// rejected instead of granting more than it names.
bool has_only_view_capability(object_reader& body, faults& found) {
  if (!body.present("capabilities"))
    return false;
  auto names = read_strings(body, "capabilities", found);
  const auto take = [&](const char* name) {
    return std::erase(names, std::string{name}) > 0;
  };
  const bool views = take("ViewBase");
  take("ManageTransformations"); // there are none
  if (views && names.empty())
    return true;
  take("ViewEndpointSecret"); // both are part of ManageEndpoint
  take("ManageEndpointSecret");
  if (!views || !take("ManageEndpoint") || !take("CreateAttempts")
      || !names.empty())
    body.fail("capabilities", "not_supported",
              "must be ViewBase alone, or include ViewBase, ManageEndpoint and "
              "CreateAttempts");
  return false;
}

std::optional<portal_access_draft> read_portal_access(call& request) {
  if (request.request.body.empty())
    return portal_access_draft{};
  return read_body(
      request,
      {"application", "capabilities", "expiry", "featureFlags", "readOnly",
       "sessionId"},
      [&](object_reader& body, faults& found) {
        portal_access_draft out;
        const bool views_only = has_only_view_capability(body, found);
        out.link.read_only =
            body.flag("readOnly").value_or(false) || views_only;
        out.link.session = body.label("sessionId");
        read_link_lifetime(body, "expiry", out.link);
        refuse_unkept(body, {"featureFlags"});
        if (const auto* app = object_field(body, "application")) {
          object_reader fields{*app, app_fields, found, body.at("application")};
          out.application =
              read_app(fields, body_use::create, request.parameter, found,
                       request.app_alias);
        }
        return out;
      });
}

void post_portal_access(call_ptr request) {
  const auto draft = read_portal_access(*request);
  if (!draft)
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    const std::string app{of.parameter};
    if (draft->application && !of.who.tenant && !store::find_tenant(db, app)
        && !create_app(of, db, app, *draft->application).has_value())
      return;
    const auto link = issue_link(of, db, draft->link);
    if (!link)
      return;
    json_writer out;
    out.begin_object().key("url").string(link->url);
    out.key("token").string(link->token).end_object();
    answer_json(of, 200, std::move(out));
  });
}

std::optional<store::portal_revocation> read_expire_all(call& request) {
  store::portal_revocation out{std::string{request.parameter}};
  if (request.request.body.empty())
    return out;
  return read_body(request, {"expiry", "sessionIds"},
                   [&](object_reader& body, faults& found) {
                     constexpr int longest =
                         store::new_portal_link::max_lifetime.count();
                     out.grace = std::chrono::seconds{
                         body.whole_seconds("expiry", longest).value_or(0)};
                     out.sessions = read_strings(body, "sessionIds", found);
                     return out;
                   });
}

void post_expire_all(call_ptr request) {
  const auto which = read_expire_all(*request);
  if (!which)
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    if (!store::revoke_portal_links(db, *which))
      return answer(of, no_tenant());
    answer_no_content(of);
  });
}

} // namespace

std::vector<route> portal_routes() {
  return {
      {"POST", "/api/v1/auth/app-portal-access/{app}", post_portal_access,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/auth/app/{app}/expire-all", post_expire_all,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/auth/logout", sign_out, scope::read,
       belongs::to_caller},
  };
}

} // namespace postrider::api::svix
