#pragma once

#include "core/http/header.hpp"

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::targets::sqs {

struct signing_scope {
  std::string access_key_id;
  std::string secret_access_key; ///< never log it
  std::string region;
  std::string service;
};

/// The value of `x-amz-date`, such as `20150830T123600Z`.
std::string amz_date(std::chrono::sys_seconds time);

/// The `authorization` header (AWS Signature Version 4) of a POST to `/`.
/// `headers` have lower-case names in ascending order, and trimmed values
/// without repeated spaces; they include `host` and `x-amz-date`.
std::string sign_post(const signing_scope& scope,
                      const std::vector<header>& headers, std::string_view body,
                      std::chrono::sys_seconds time);

} // namespace postrider::targets::sqs
