#include "api/portal/cors.hpp"

#include "api/portal/allowlist.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

bool may_cross_origins(const call& request) {
  return request.path.starts_with("/api/v1/");
}

} // namespace

bool is_portal_preflight(const call& request) {
  if (request.request.method != "OPTIONS" || !may_cross_origins(request))
    return false;
  const auto* wanted = find_route(
      request.request.find("access-control-request-method").value_or(""),
      request.path);
  return wanted && !refuse_portal_route({{}, false}, *wanted);
}

void answer_preflight(call& request) {
  net::server_response response{204, {}, {}};
  response.headers = {
      {"Access-Control-Allow-Origin", "*"},
      // Only this method, since browsers cache the list for the path.
      {"Access-Control-Allow-Methods",
       std::string{
           request.request.find("access-control-request-method").value_or("")}},
      // The wildcard does not cover Authorization.
      {"Access-Control-Allow-Headers", "Authorization, *"},
      {"Access-Control-Max-Age", "600"}};
  answer(request, std::move(response));
}

void allow_cross_origin(call& request) {
  if (may_cross_origins(request))
    request.also = {{"Access-Control-Allow-Origin", "*"},
                    {"Access-Control-Expose-Headers", "*"}};
}

} // namespace postrider::api
