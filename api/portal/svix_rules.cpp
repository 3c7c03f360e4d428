#include "api/portal/svix_rules.hpp"

#include "api/endpoints/profiles.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "store/catalog/access/portal_refusal.hpp"

namespace postrider::api {

namespace {

problem closed_svix_field(const std::string& name) {
  const std::string cause = "cannot be changed with a portal link";
  return {403,
          "forbidden",
          name + ' ' + cause,
          {{'/' + name, "not_allowed", cause}}};
}

std::optional<problem> refuse_svix_fields(const svix::endpoint_draft& draft,
                                          const store::endpoint_row& current) {
  if (draft.fields.uid.value_or(current.uid) != current.uid)
    return closed_svix_field("uid");
  if (draft.fields.metadata)
    return closed_svix_field("metadata");
  if (draft.disabled.value_or(false)
      && current.health.state != health_state::disabled)
    return closed_svix_field("disabled");
  // The store checks this too, but only after the other fields are saved.
  if (!draft.disabled.value_or(true))
    store::refuse_if_operator_disabled(current.health, "enable");
  return std::nullopt;
}

} // namespace

std::optional<problem> refuse_svix_draft(const call& request,
                                         const svix::endpoint_draft& draft) {
  if (!request.who.portal)
    return std::nullopt;
  if (auto refused = refuse_svix_fields(draft, {}))
    return refused;
  endpoint_draft native;
  native.fields = draft.fields;
  native.defaults = default_endpoint(request.on->options.policies);
  return refuse_portal_draft(native);
}

std::optional<problem>
restrict_svix_change(const call& request, svix::endpoint_draft& draft,
                     const store::endpoint_row& current) {
  if (!request.who.portal)
    return std::nullopt;
  if (auto refused = refuse_svix_fields(draft, current))
    return refused;
  endpoint_patch native;
  for (const auto& one : draft.fields.headers.value_or(std::vector<header>{}))
    native.headers.emplace_back(one.name, one.value);
  return restrict_portal_patch(native, draft.fields, current,
                               request.on->options.policies);
}

store::endpoint_row visible_in_svix(const access& who,
                                    store::endpoint_row row) {
  if (who.portal)
    row.metadata = "{}";
  return visible_to(who, std::move(row));
}

} // namespace postrider::api
