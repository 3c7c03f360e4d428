#include "api/portal/endpoint_rules.hpp"

#include "core/batch_limits.hpp"
#include "core/crypto/signature_scheme.hpp"
#include "core/destination.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/http/header_names.hpp"
#include "core/template/header_values.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

constexpr auto echoed_fields = std::to_array<std::string_view>(
    {"id", "tenant", "uid", "health", "managed", "version", "created_at",
     "updated_at", "draining_since", "condition", "warnings"});

bool portal_may_set(std::string_view field) {
  return std::ranges::count(portal_endpoint_fields, field) > 0;
}

void add_closed_field(std::string_view field, faults& found) {
  found.add(pointer_to("", field), "not_allowed",
            "cannot be changed with a portal link");
}

std::optional<problem> forbidden_fields(const faults& found) {
  if (found.empty())
    return std::nullopt;
  const auto& first = found.listed().front();
  return problem{403, "forbidden", first.pointer.substr(1) + ' ' + first.detail,
                 found.listed()};
}

template <class T>
bool same_setting(const endpoint_field& field, const T& wanted,
                  const T& stored) {
  if constexpr (std::is_same_v<T, std::string>) {
    // The database returns JSON in its own layout.
    const auto limits =
        field.kind == text_kind::batch ? parse_batch(stored) : std::nullopt;
    if (limits)
      return wanted == format_batch(*limits);
  }
  return wanted == stored;
}

/// A signature's headers take the place of the template's.
void check_signature_headers(const std::string& signature,
                             const endpoint_values& stored, faults& found) {
  const auto read = parse_signature_scheme(signature);
  const auto* scheme = std::get_if<signature_scheme>(&read);
  if (!scheme || signature == stored.signature)
    return;
  for (const auto& field : templates::headers_of(stored.request_template))
    if (scheme->writes(field.name))
      found.add("/signature", "not_allowed",
                "cannot replace the template's header " + field.name
                    + " with a portal link");
}

void check_closed_fields(const endpoint_fields& wanted,
                         const endpoint_values& stored, faults& found) {
  if (wanted.url && kind_of_url(*wanted.url) != target_kind::http)
    return found.add("/url", "not_allowed",
                     "must be an http or https URL with a portal link");
  const auto check = [&](const endpoint_field& field, const auto& change,
                         const auto& value) {
    if (change && !portal_may_set(field.name)
        && !same_setting(field, *change, value_or_zero(value)))
      add_closed_field(field.name, found);
  };
  for_each_endpoint_field(check, wanted, stored);
  if (wanted.signature)
    check_signature_headers(*wanted.signature, stored, found);
}

/// Masked values have been dropped from `patch.headers` and `planned`, so what
/// these lack is what the endpoint would keep.
void check_kept_credentials(const endpoint_patch& patch,
                            const endpoint_fields& planned,
                            const store::endpoint_row& current,
                            const endpoint_fields& profile, faults& found) {
  const auto add = [&](std::string pointer) {
    found.add(std::move(pointer), "stored_credential",
              "would be sent to a different scheme, host or port; enter its "
              "value again or remove it");
  };
  if (!current.auth.empty() && !planned.auth)
    add("/auth");
  if (!current.certificate.empty() && !planned.certificate)
    add("/client_certificate");
  const auto common = value_or_zero(profile.headers);
  for (const auto& kept : planned.headers.value_or(current.headers))
    if (std::ranges::count(common, kept) == 0
        && std::ranges::none_of(patch.headers, [&](const auto& given) {
             return same_header_name(given.first, kept.name);
           }))
      add(pointer_to("/headers", kept.name));
}

/// A portal user cannot enter a template's headers again, so they are removed.
void drop_template_credentials(endpoint_fields& planned,
                               const store::endpoint_row& current,
                               const endpoint_fields& profile) {
  if (has_profile_template(current, current.profile_fields))
    return;
  const auto common =
      templates::headers_of(profile.request_template.value_or(""));
  auto headers = templates::headers_of(current.request_template);
  const auto may_be_credential = [&](const header& field) {
    return templates::has_fixed_text(field)
           && !same_header_name(field.name, "user-agent")
           && std::ranges::count(common, field) == 0;
  };
  if (std::erase_if(headers, may_be_credential) > 0)
    planned.request_template =
        templates::with_headers(current.request_template, headers);
}

} // namespace

endpoint_fields portal_defaults(const named_policies& policies) {
  endpoint_fields out;
  const auto copy = [](const endpoint_field& field, auto& value,
                       const auto& preset) {
    if (portal_may_set(field.name) && field.name != "headers")
      value = preset;
  };
  if (const auto profile = policies.profiles.find(policies.default_profile);
      profile != policies.profiles.end())
    for_each_endpoint_field(copy, out, profile->second);
  return out;
}

std::optional<problem>
refuse_operator_endpoint(const store::endpoint_row& row) {
  if (row.managed)
    return problem{403, "forbidden",
                   "this endpoint is managed by a configuration file, so a "
                   "portal link can only view it"};
  if (kind_of_url(row.url) != target_kind::http)
    return problem{403, "forbidden",
                   "this is a broker endpoint, so a portal link can only view "
                   "it"};
  return std::nullopt;
}

std::optional<problem> refuse_portal_members(const json_value& body) {
  faults found;
  for (const auto& member : members_of(body)) {
    bool known = portal_may_set(member.key)
                 || std::ranges::count(echoed_fields, member.key) > 0;
    for_each_endpoint_field([&](const endpoint_field& field) {
      known = known || field.name == member.key;
    });
    if (!known)
      add_closed_field(member.key, found);
  }
  return forbidden_fields(found);
}

std::optional<problem> refuse_portal_draft(const endpoint_draft& draft) {
  faults found;
  // Configuration files and Svix clients find their endpoints by uid.
  if (!draft.uid.empty())
    add_closed_field("uid", found);
  // Named first, since the other fields may only hold the profile's values.
  if (draft.fields.profile.value_or("") != draft.defaults.profile
      && kind_of_url(draft.fields.url.value_or("")) == target_kind::http)
    add_closed_field("profile", found);
  else
    check_closed_fields(draft.fields, draft.defaults, found);
  return forbidden_fields(found);
}

std::optional<problem> restrict_portal_patch(const endpoint_patch& patch,
                                             endpoint_fields& planned,
                                             const store::endpoint_row& current,
                                             const named_policies& policies) {
  if (auto refused = refuse_operator_endpoint(current))
    return refused;
  faults found;
  if (planned.profile && planned.profile != current.profile)
    add_closed_field("profile", found);
  else
    check_closed_fields(planned, current, found);
  if (planned.url && !same_origin(*planned.url, current.url)) {
    // A profile holds no credentials, so its headers can go to any origin.
    const auto known = policies.profiles.find(current.profile);
    const auto profile =
        known == policies.profiles.end() ? endpoint_fields{} : known->second;
    check_kept_credentials(patch, planned, current, profile, found);
    drop_template_credentials(planned, current, profile);
  }
  return forbidden_fields(found);
}

bool hides_header_values(const access& who, const store::endpoint_row& row) {
  return who.portal && (who.portal->read_only || refuse_operator_endpoint(row));
}

store::endpoint_row visible_to(const access& who, store::endpoint_row row) {
  if (!hides_header_values(who, row))
    return row;
  auto templated = templates::headers_of(row.request_template);
  for (auto* headers : {&row.headers, &templated})
    for (auto& one : *headers)
      one.value = masked_value;
  row.request_template =
      templates::with_headers(row.request_template, templated);
  return row;
}

} // namespace postrider::api
