#pragma once

#include "api/auth/tenancy.hpp"
#include "api/common/call.hpp"
#include "api/openapi/operation.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace postrider::api {

/// So many segments of a path may be placeholders.
inline constexpr std::size_t most_parameters = 3;

/// One entry of the table: `{id}` in the path stands for one segment.
struct route {
  std::string_view method;
  std::string_view path;
  void (*handle)(call_ptr);
  scope needs;
  belongs whose;
  operation spec = {}; ///< Svix routes are not in the OpenAPI document
};

/// Such as `GET /v1/events/{id}`.
std::string name_of(const route& entry);

/// Those under `/v1`.
std::span<const route> routes();
/// And behind them those that the clients of Svix call: `api/svix`.
std::span<const route> all_routes();

/// The first route that serves this request; null if there is none.
const route* find_route(std::string_view method, std::string_view path);

/// Finds the route of a call and runs it, or answers 404, 405 with Allow, or
/// 403 when the key is not good for it.
void dispatch(call_ptr request);

} // namespace postrider::api
