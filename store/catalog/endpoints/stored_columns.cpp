#include "store/catalog/endpoints/stored_columns.hpp"

#include "core/endpoint_field_table.hpp"
#include "core/filter/filter.hpp"
#include "core/retry/retry.hpp"
#include "core/retry/retry_statuses.hpp"
#include "store/catalog/older_node.hpp"
#include "store/pg/header_json.hpp"
#include "store/pg/member_json.hpp"

#include <fmt/core.h>

namespace postrider::store {

namespace {

std::string column_text(const auto& value) {
  return fmt::format("{}", value);
}

std::string column_text(std::chrono::milliseconds span) {
  return fmt::format("{}", span.count());
}

std::string max_age_of(const std::string& retry) {
  const auto read = read_retry_policy(retry);
  if (const auto* fault = std::get_if<retry_fault>(&read))
    throw error{error::kind::conflict, "retry: " + fault->what};
  const std::chrono::milliseconds age = std::get<retry_policy>(read).max_age;
  // Before PostgreSQL 15, each unit of an interval has 32 bits.
  return fmt::format("{} minutes {} milliseconds", age.count() / 60'000,
                     age.count() % 60'000);
}

/// The statuses other than 2xx, as an `int4multirange`.
std::string accepted_ranges(const std::string& success_statuses) {
  const auto parsed = parse_success_statuses(success_statuses);
  if (const auto* why = std::get_if<std::string>(&parsed))
    throw error{error::kind::conflict, "success_statuses: " + *why};
  std::string ranges;
  for (int status = 300; status <= 599; ++status)
    if (std::get<status_set>(parsed).has(status))
      ranges += fmt::format("{0}[{1},{1}]", ranges.empty() ? "" : ",", status);
  return "{" + ranges + "}";
}

} // namespace

column_values stored_columns(const sealing_place& at, endpoint_fields fields) {
  if (!fields.profile_fields.value_or("").empty())
    require_feature(at.work, "profiles",
                    "profile `" + fields.profile.value_or("") + "`");
  write_access(at, fields);
  if (fields.request_template)
    fields.request_template = seal_template(at, *fields.request_template);
  column_values out;
  const auto add = [&]<class T>(const endpoint_field& field,
                                const std::optional<T>& value) {
    if constexpr (scalar_field<T>) {
      if (value && field.is_null(*value))
        out[field.column] = std::nullopt;
      else if (value)
        out[field.column] = column_text(*value);
    }
  };
  for_each_endpoint_field(add, fields);
  const auto add_or_null = [&](std::string_view column,
                               const std::optional<std::string>& value) {
    if (value)
      out[column] = value->empty() ? std::nullopt : value;
  };
  add_or_null("uid", fields.uid);
  add_or_null("metadata", fields.metadata);
  add_or_null("health_rules", fields.health_rules);
  add_or_null("profile_fields", fields.profile_fields);
  if (fields.retry)
    out["max_age"] = max_age_of(*fields.retry);
  if (!fields.success_statuses.value_or("").empty())
    out["accepted_statuses"] = accepted_ranges(*fields.success_statuses);
  if (fields.headers)
    out["headers"] = format_headers(seal_headers(at, *fields.headers));
  if (const auto& auth = fields.auth) {
    out["auth"] = auth->empty() ? "" : format_members(masked(*auth));
    out["auth_from_url"] = column_text(fields.auth_from_url);
  }
  if (fields.certificate)
    out["certificate"] = fields.certificate->chain;
  if (fields.filter) {
    const auto compiled = filter::compile(*fields.filter);
    if (!compiled)
      throw error{error::kind::conflict, "filter: is not a valid pattern"};
    add_or_null("filter_predicate", compiled->predicate);
    add_or_null("filter_cost", compiled->cost);
  }
  return out;
}

std::string bind_column(const std::optional<std::string>& value,
                        std::vector<std::string>& parameters) {
  if (!value)
    return "null";
  parameters.push_back(*value);
  return fmt::format("${}", parameters.size());
}

} // namespace postrider::store
