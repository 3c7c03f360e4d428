#include "api/svix/app_draft.hpp"

#include "api/tenants/tenant_lifecycle.hpp"
#include "core/svix_id.hpp"

namespace postrider::api::svix {

// The last three are read-only, and ignored so that a response can be sent
// back.
const std::vector<std::string> app_fields{
    "name",         "uid", "metadata",  "rateLimit",
    "throttleRate", "id",  "createdAt", "updatedAt"};

app_draft read_app(object_reader& body, body_use use, std::string_view id,
                   faults& found, std::string_view alias) {
  app_draft out;
  if (sets_field(body, "name", use))
    body.require("name");
  out.fields.name = body.free_text("name");
  out.rate = read_rate(body, use, 1'000'000);
  out.fields.rate = out.rate.value;
  out.fields.metadata = read_metadata(body, use, found);
  out.uid = body.id("uid").value_or(std::string{id});
  body.check_id("uid", out.uid);
  if (body.present("uid"))
    out.fields.svix_uid = out.uid;
  else if (use == body_use::change && body.is_null("uid"))
    out.fields.svix_uid = "";
  if (use == body_use::create && !id.empty() && out.uid != id
      && out.uid != alias)
    body.fail("uid", "immutable", "must match the application in the path");
  // An imported application is shown with its id from Svix.
  const auto* shown = body.present("id");
  if (!id.empty() && shown && shown->kind == json_kind::string
      && is_svix_id("app_", unescape(*shown).value_or("")))
    return out;
  if (!id.empty())
    body.require_unchanged("id", id);
  else if (body.id("id").value_or(out.uid) != out.uid)
    body.fail("id", "immutable", "is read-only: use uid");
  return out;
}

std::optional<bool> create_app(call& request, store::catalog& db,
                               const std::string& id, const app_draft& draft) {
  if (auto refused = prepare_tenant_id(request, db, id)) {
    answer(request, *std::move(refused));
    return std::nullopt;
  }
  store::tenant_limits limits;
  if (draft.fields.rate.value_or(0) > 0)
    limits.rate = draft.fields.rate;
  return store::add_tenant(db, id, draft.fields.name.value_or(""), limits,
                           draft.fields.metadata.value_or("{}"));
}

} // namespace postrider::api::svix
