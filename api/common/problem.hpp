#pragma once

#include "core/http/header.hpp"
#include "core/json/faults.hpp"
#include "core/json/json_text.hpp"
#include "core/json/json_writer.hpp"
#include "net/http_server.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// A refusal that tells the caller what to change (RFC 9457).
struct problem {
  int status = 500;
  std::string_view code = "internal";
  std::string detail = {};
  std::vector<fault> errors = {};
  std::vector<header> headers = {}; ///< beside those of every answer
};

/// For a body with faults: 400 when it could be read in two ways, 413 when its
/// payload is too large, else 422.
problem invalid_body(const faults& found);

/// 422 with a single validation error.
problem invalid_field(std::string pointer, std::string_view code,
                      std::string detail);

/// 400 for a text that is no JSON; names the offset, never the bytes.
problem malformed_json(const json_fault& fault);

/// What a code means, in a few words.
std::string_view title_of(std::string_view code);

/// Every `code` that a problem can have, sorted.
std::vector<std::string_view> error_codes();

/// Ends a problem's `detail`, for clients that do not show `errors`.
std::string first_error_suffix(std::string_view pointer,
                               std::string_view detail);

/// 503 with `Retry-After`.
problem try_again(std::string_view code, std::string detail);

/// Appends one entry of `errors`, or of `warnings`.
void write_fault(json_writer& out, const fault& what);

/// Appends the members of a problem document but `instance` and `request_id`.
void write_members(json_writer& out, const problem& what);

/// The whole answer.
net::server_response to_response(problem what, std::string_view instance,
                                 std::string_view request_id);

/// 422 for a body whose `tenant` does not exist.
problem unknown_tenant();

/// 404.
problem not_found(std::string detail);

/// 404, in the same words whether it never was or is another tenant's.
problem no_endpoint();
problem no_event();
problem no_delivery();
problem no_attempt();
problem no_tenant();
problem no_event_type();
problem no_operation();

} // namespace postrider::api
