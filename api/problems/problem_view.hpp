#pragma once

#include "api/common/query.hpp"
#include "api/openapi/shape.hpp"
#include "core/json/json_writer.hpp"
#include "store/catalog/problems/problems.hpp"

#include <optional>
#include <string>

// What the list of problems, the overview and the list of endpoints share.
namespace postrider::api {

/// The problems of `tenant`, or of all, that the caller may see.
store::problem_filter problems_for(const access& who,
                                   std::optional<std::string> tenant);

/// Reads a parameter that names a state.
std::optional<problem>
read_condition_state(const query_values& query, const std::string& name,
                     std::optional<condition_state>& into);

void write_problem_row(json_writer& out, const store::problem_row& row,
                       const access& who);
const shape& problem_row_shown();

void write_problem_totals(json_writer& out, const store::problem_totals& of);
std::string problem_totals_schema();

} // namespace postrider::api
