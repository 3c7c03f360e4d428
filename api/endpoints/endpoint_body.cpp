#include "api/endpoints/endpoint_body.hpp"

#include "api/common/header_body.hpp"
#include "api/common/names.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/batch_body.hpp"
#include "api/endpoints/broker_fields.hpp"
#include "api/endpoints/endpoint_fields.hpp"
#include "api/endpoints/profiles.hpp"
#include "api/endpoints/secret_body.hpp"
#include "api/endpoints/template_body.hpp"
#include "api/openapi/bodies.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/public_id.hpp"
#include "store/pg/member_json.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

/// Includes `secret`, to reject it as immutable instead of unknown.
std::vector<std::string> patch_fields() {
  auto names = endpoint_change_body.names();
  names.emplace_back("secret");
  return names;
}

bool same_health(const json_value& given, const store::health_view& current) {
  if (given.kind != json_kind::object)
    return false;
  return std::ranges::all_of(members_of(given), [&](const json_member& field) {
    if (field.key == "paused")
      return parse_boolean(field.value.text) == current.paused;
    return field.key != "state"
           || (field.value.kind == json_kind::string
               && unescape(field.value) == to_string(current.state));
  });
}

/// `null` in a patch means the value of a new endpoint.
void reset(object_reader& body, endpoint_fields& fields) {
  const auto restore = [&](const endpoint_field& field, auto& change,
                           const auto& initial) {
    if (!body.is_null(field.name))
      return;
    if (field.required)
      body.fail(field.name, "required", "must not be null");
    else
      change = value_or_zero(initial);
  };
  for_each_endpoint_field(restore, fields, endpoint_values{});
}

/// Splits a patch of the headers into those to take away and those to set.
void patch_headers(object_reader& body, const json_value& value,
                   endpoint_patch& patch, faults& found) {
  auto at = body.at("headers");
  if (value.kind != json_kind::object) {
    read_headers(value, at, found);
    return;
  }
  std::vector<std::string> removed;
  for (auto& [name, member] : members_of(value))
    if (member.kind == json_kind::null)
      removed.push_back(name);
  for (auto& field : read_headers(value, at, found, null_member::skipped))
    if (!is_masked(field)) // as it was shown: it stays as it is
      patch.headers.emplace_back(std::move(field.name), std::move(field.value));
  for (auto& name : removed)
    patch.headers.emplace_back(std::move(name), std::nullopt);
}

} // namespace

endpoint_draft read_endpoint(const json_value& value,
                             const address_guard& guard, faults& found,
                             const named_policies& policies,
                             std::string_view default_tenant) {
  endpoint_draft draft;
  if (!require_object(value, found))
    return draft;
  object_reader body{value, endpoint_body.names(), found};
  draft.tenant = body.tenant(default_tenant);
  draft.uid = body.id("uid").value_or("");
  body.check_id("uid", draft.uid);
  const auto errors_before = found.count();
  draft.fields = read_given_fields(body, guard, found, policies);
  if (auto* headers = body.present("headers"))
    draft.fields.headers = read_headers(*headers, body.at("headers"), found);
  apply_profile_or_default(draft.fields, policies, found, &body);
  draft.defaults = default_endpoint(policies);
  const auto require = [&](const endpoint_field& field, const auto& read) {
    if (field.required && !read && !body.present(field.name))
      body.fail(field.name, "required", "is missing");
  };
  for_each_endpoint_field(require, draft.fields);
  if (found.count() == errors_before)
    check_destination(draft.fields.url.value_or(""),
                      draft.fields.target.value_or(""),
                      value_or_zero(draft.fields.auth), found);
  check_batching(draft.fields.batch.value_or(""), draft.fields.url.value_or(""),
                 draft.fields.format.value_or(""), found);
  check_request_shape(draft.fields, {}, found);
  check_authorization(draft.fields, {}, found);
  apply_broker_defaults(draft.fields);
  draft.key = read_secret(body, draft.fields);
  return draft;
}

endpoint_patch read_endpoint_patch(const json_value& value,
                                   const address_guard& guard, faults& found,
                                   const named_policies& policies) {
  endpoint_patch patch;
  if (!require_object(value, found))
    return patch;
  object_reader body{value, patch_fields(), found};
  if (body.find("secret"))
    body.fail("secret", "immutable", "can only be changed by rotation");
  for (const auto* name : {"id", "tenant", "uid", "health"})
    if (body.find(name))
      patch.echo = value.text;
  patch.fields = read_given_fields(body, guard, found, policies);
  reset(body, patch.fields);
  if (patch.fields.target && !body.is_null("target")) // or set by the URL
    patch.target_removals.emplace();
  if (const auto* target = body.present("target");
      target && target->kind == json_kind::object && patch.target_removals) {
    for (const auto& [name, value] : members_of(*target))
      if (value.kind == json_kind::null)
        patch.target_removals->push_back(name);
  }
  if (const auto* batch = body.present("batch"))
    patch.batch = batch->text;
  if (auto* headers = body.present("headers"))
    patch_headers(body, *headers, patch, found);
  return patch;
}

void check_read_only(const endpoint_patch& patch,
                     const store::endpoint_row& current, faults& found) {
  if (patch.echo.empty())
    return;
  object_reader body{{json_kind::object, patch.echo}, patch_fields(), found};
  body.require_unchanged("id", endpoint_public_id(current.id));
  body.require_unchanged("tenant", current.tenant);
  if (body.find("uid")
      && (current.uid.empty() ? body.label("uid") : body.id("uid"))
             != current.uid)
    body.fail("uid", "immutable", "can't be changed");
  // In a copy of an older version, health may differ without an edit.
  const auto* version = body.present("version");
  if (version && version->text != std::to_string(current.version))
    return;
  const auto* health = body.present("health");
  if (health && !same_health(*health, current.health))
    body.fail("health", "immutable",
              "can only be changed by pause, resume, disable and enable");
}

std::string merged_target(const std::string& stored,
                          const endpoint_patch& patch) {
  if (!patch.target_removals)
    return "";
  auto members = store::parse_members(patch.fields.target.value_or(""));
  members.merge(store::parse_members(stored));
  for (const auto& name : *patch.target_removals)
    members.erase(name);
  return members.empty() ? "" : store::format_members(members);
}

std::vector<header> merged(std::vector<header> headers,
                           const endpoint_patch& patch) {
  for (const auto& [name, value] : patch.headers) {
    auto same = [&name = name](const header& h) {
      return same_header_name(h.name, name);
    };
    headers.erase(std::remove_if(headers.begin(), headers.end(), same),
                  headers.end());
    if (value)
      headers.push_back({name, *value});
  }
  return headers;
}

} // namespace postrider::api
