#include "targets/http/rejections.hpp"

#include "core/profile.hpp"

#include <algorithm>

namespace postrider {

namespace {

bool is_profile(const retry_policy& policy) {
  const auto names = retry_policy_names();
  return std::any_of(names.begin(), names.end(), [&](std::string_view name) {
    return name != "default" && *find_retry_policy(name) == policy;
  });
}

} // namespace

bool retries_rejection(int status, const endpoint& to, const delivery& row,
                       bool probe) {
  if (is_legacy_profile(to.profile))
    return false;
  const bool auth = status == 401 || status == 403;
  if (probe)
    return auth || (status >= 300 && status < 400);
  return auth && !row.auth_retried && !to.retry_statuses
         && !is_profile(to.retry);
}

} // namespace postrider
