#pragma once

#include "api/common/call.hpp"
#include "api/common/rfc3339.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace postrider::api {

/// The parameters of a request's query, decoded.
class query_values {
public:
  std::optional<std::string> find(std::string_view name) const;

private:
  friend std::variant<query_values, problem>
  read_parameters(const call& of, const std::vector<std::string>& names,
                  const std::vector<std::string>& lists);

  std::vector<std::pair<std::string, std::string>> pairs_;
};

/// Reads the parameters of the route's `operation`, trimmed, and in lowercase
/// if enumerated. A problem (400 `bad_query`) when one is unknown, empty, badly
/// encoded or has two values. Where `tenant` is among them, a key of one tenant
/// sets it, and 403 is the problem with another.
std::variant<query_values, problem> read_query(const call& of);
/// The same for a call whose parameters are `names`. Those also in `lists` may
/// be repeated; their values are joined with commas.
std::variant<query_values, problem>
read_parameters(const call& of, const std::vector<std::string>& names,
                const std::vector<std::string>& lists = {});

/// A route without parameters ignores its query, unless that would change more
/// than the caller intended: the query asks for a dry run, or has a field that
/// is missing from a restricting body (`operation::body_restricts`).
std::optional<problem> refuse_misplaced_option(const call& of);
/// The `tenant` in the query of a route without parameters.
std::optional<std::string> tenant_in_query(const call& of);

/// Reads `since` and `until`, each a time in RFC 3339 where it is given; or
/// what is called so in this query.
std::optional<problem> read_span(const query_values& query,
                                 std::optional<time_ms>& since,
                                 std::optional<time_ms>& until,
                                 const char* since_name = "since",
                                 const char* until_name = "until");

/// An integer from `least` to `most`, where it is given.
std::optional<problem> read_integer(const query_values& query,
                                    std::string_view name, int least, int most,
                                    std::optional<int>& into);

/// The endpoint's id, where it is given.
std::optional<problem> read_endpoint_id(const query_values& query,
                                        std::optional<uuid>& into);

/// `type`, where it is given: one, or a pattern such as `order.*`.
std::optional<problem> read_type_pattern(const query_values& query,
                                         std::optional<std::string>& into);

/// 400 `bad_query` for one parameter.
problem bad_query(std::string detail);

} // namespace postrider::api
