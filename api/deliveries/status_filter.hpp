#pragma once

#include "api/common/query.hpp"
#include "api/openapi/shape.hpp"
#include "store/catalog/history.hpp"

#include <optional>
#include <variant>
#include <vector>

namespace postrider::api {

/// Reads `code`, one status, or `code_class`, such as 5xx.
std::optional<problem> read_status(const query_values& query,
                                   std::optional<store::status_span>& into);

/// From 500 to 599 for 5xx; nothing for what is no class.
std::optional<store::status_span> parse_status_class(std::string_view text);

/// Reads `reason`, why a delivery was given up.
std::optional<problem> read_end_reason(const query_values& query,
                                       std::optional<std::string>& into);
/// Nothing when it is one, else what would be right.
std::string end_reason_fault(const std::string& reason);

/// Reads `error`, what went wrong.
std::optional<problem> read_failure(const query_values& query,
                                    std::optional<std::string>& into);
/// Nothing when something can go wrong so, else what would be right.
std::string failure_fault(const std::string& error);

/// The parameters that say what an attempt came to: these two and `error`.
std::vector<member> result_parameters();

} // namespace postrider::api
