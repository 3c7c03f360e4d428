#include "api/endpoints/profiles.hpp"

#include "api/common/header_body.hpp"
#include "config/nearest.hpp"
#include "core/destination.hpp"
#include "core/endpoint_field_table.hpp"
#include "store/pg/member_json.hpp"

#include <fmt/format.h>

namespace postrider::api {

namespace {

/// No fields for an empty name, or for an unknown one, which is an error.
const endpoint_fields& profile_named(const std::string& name,
                                     const named_policies& policies,
                                     faults& found) {
  static const endpoint_fields empty{};
  const auto known = policies.profiles.find(name);
  if (known != policies.profiles.end())
    return known->second;
  if (!name.empty())
    found.add("/profile", "unknown_value", unknown_profile(name, policies));
  return empty;
}

/// Unlike a profile's fields, this setting applies to one protocol only.
void fill_unroutable(endpoint_fields& change, const endpoint_values& current) {
  const auto choice =
      unroutable_under(change.profile.value_or(current.profile));
  if (choice.empty()
      || kind_of_url(change.url.value_or(current.url)) != target_kind::rabbitmq)
    return;
  auto target = store::parse_members(change.target.value_or(current.target));
  if (target.emplace("unroutable", choice).second)
    change.target = store::format_members(target);
}

} // namespace

std::string unknown_profile(const std::string& name,
                            const named_policies& policies) {
  std::vector<std::string> names;
  names.reserve(policies.profiles.size());
  for (const auto& entry : policies.profiles)
    names.push_back(entry.first);
  return fmt::format("must be one of {}{}", fmt::join(names, ", "),
                     config::did_you_mean(name, names));
}

void apply_profile_or_default(endpoint_fields& fields,
                              const named_policies& policies, faults& found,
                              const object_reader* body) {
  if (!fields.profile && !policies.default_profile.empty()
      && kind_of_url(fields.url.value_or("")) == target_kind::http)
    fields.profile = policies.default_profile;
  if (!fields.profile)
    return;
  const auto& preset = profile_named(*fields.profile, policies, found);
  const auto reset_if_null = [&](const endpoint_field& field, auto& value,
                                 const auto& offered, const auto& initial) {
    if (offered && !field.required && body->is_null(field.name))
      value = value_or_zero(initial);
  };
  if (body && !is_legacy_profile(*fields.profile))
    for_each_endpoint_field(reset_if_null, fields, preset, endpoint_values{});
  apply_profile(fields, preset);
  fill_unroutable(fields, {});
  if (fields.headers && fields.headers->size() > most_headers)
    found.add("/headers", "too_many",
              "must contain at most 50 headers, including the profile's");
}

void apply_profile_change(endpoint_fields& change,
                          const store::endpoint_row& current,
                          const named_policies& policies, faults& found) {
  if (change.profile && change.profile != current.profile)
    switch_profile(change, profile_named(*change.profile, policies, found),
                   current, current.profile_fields);
  else if (change.ordering != current.ordering)
    number_if_ordered(change, current.profile);
  fill_unroutable(change, current);
}

endpoint_values default_endpoint(const named_policies& policies) {
  endpoint_fields fields;
  faults unused;
  apply_profile_or_default(fields, policies, unused);
  endpoint_values out;
  const auto copy = [](const endpoint_field&, auto& value, const auto& preset) {
    if (preset)
      value = *preset;
  };
  for_each_endpoint_field(copy, out, fields);
  return out;
}

} // namespace postrider::api
