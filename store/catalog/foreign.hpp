#pragma once

#include "core/destination.hpp"
#include "core/retry/retry.hpp"
#include "store/catalog/access/audit.hpp"
#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// Whoever may change the things of one tenant was about to change another's;
/// nothing was changed. (L-03)
class foreign_change : public error {
public:
  foreign_change()
      : error{kind::conflict, "the resource belongs to another tenant"} {}
};

/// Throws it when `by` may not change what is this tenant's.
inline void refuse_foreign(const author& by, const std::string& tenant) {
  if (by.tenant && *by.tenant != tenant)
    throw foreign_change{};
}

/// A tenant's API key was about to do what only an operator may.
class operator_only : public error {
public:
  explicit operator_only(const std::string& action)
      : error{kind::conflict, "only an operator's API key can " + action,
              error_class::other, remedy::refuse, "42501"} {}
};

/// Throws it when `by` may not change an endpoint with this URL.
inline void refuse_broker_change(const author& by, std::string_view url) {
  if (!by.may_change_brokers && kind_of_url(url) != target_kind::http)
    throw operator_only{
        "create or change a broker endpoint (guard.broker_endpoints)"};
}

/// Throws it when `by` may not choose this retry policy.
inline void refuse_unlimited_retry(const author& by, std::string_view retry) {
  if (by.tenant && parse_retry_policy(retry).value_or(retry_policy{}).unlimited)
    throw operator_only{"choose attempts=unlimited, or a profile that has it, "
                        "since that can hold up retention"};
}

} // namespace postrider::store
