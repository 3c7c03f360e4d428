#include "api/auth/tenancy.hpp"

#include "api/handler_pool.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/routes.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

#include <functional>

namespace postrider::api {

namespace {

/// The tenant of what `{id}` names; nothing when there is no such thing.
template <class Row>
std::optional<std::string> tenant_of(const std::optional<Row>& row) {
  return row ? std::optional{row->tenant} : std::nullopt;
}

std::optional<std::string>
tenant_of(const std::optional<store::operation_row>& row) {
  return row ? row->of.tenant : std::nullopt;
}

/// What a portal token may not do with a resource of its own tenant.
std::optional<problem> refuse_for_portal(const route&, const auto&) {
  return std::nullopt;
}

std::optional<problem> refuse_for_portal(const route& wanted,
                                         const store::endpoint_row& row) {
  return wanted.needs == scope::read ? std::nullopt
                                     : refuse_operator_endpoint(row);
}

std::optional<problem> refuse_for_portal(const route& wanted,
                                         const store::operation_row& row) {
  if (wanted.needs == scope::read || row.kind != "erase")
    return std::nullopt;
  return problem{403, "forbidden",
                 "a portal link cannot cancel the erasure of payloads"};
}

/// Enters when the id can be read at all.
template <class Parse, class Find>
void enter_by_id(call_ptr request, Parse parse, Find find,
                 problem (*missing)()) {
  ask_store_by_id(
      request, parse, missing,
      [request, find, missing](call&, store::catalog& db, const auto& id) {
        const auto row = find(db, id);
        if (tenant_of(row) != request->who.tenant)
          return answer(*request, missing());
        if (request->who.portal)
          if (auto refused = refuse_for_portal(*request->chosen, *row))
            return answer(*request, *std::move(refused));
        run_handler(request);
      });
}

problem for_one_tenant(const std::string& tenant) {
  return {403, "tenant_mismatch",
          "this API key is valid for tenant " + tenant + " only"};
}

} // namespace

void enter_as_tenant(call_ptr request) {
  switch (request->chosen->whose) {
  case belongs::to_filter:
  case belongs::to_caller:
    return run_handler(std::move(request));
  case belongs::to_endpoint:
    return enter_by_id(
        std::move(request), parse_endpoint_id,
        [](store::catalog& db, const uuid& id) {
          return store::find_endpoint(db, id);
        },
        no_endpoint);
  case belongs::to_delivery:
    return enter_by_id(
        std::move(request), parse_delivery_id,
        [](store::catalog& db, const delivery_ref& id) {
          return store::find_delivery(db, id);
        },
        no_delivery);
  case belongs::to_attempt:
    return enter_by_id(
        std::move(request), parse_attempt_id,
        [](store::catalog& db, const attempt_ref& id) {
          return store::find_attempt(db, id);
        },
        no_attempt);
  case belongs::to_operation:
    return enter_by_id(
        std::move(request), parse_operation_id,
        [](store::catalog& db, const uuid& id) {
          return store::find_operation(db, id);
        },
        no_operation);
  case belongs::to_tenant:
    if (request->parameter != *request->who.tenant)
      return answer(*request, no_tenant());
    return run_handler(std::move(request));
  case belongs::to_platform:
    return answer(
        *request,
        problem{403, "forbidden",
                "a tenant-scoped API key cannot perform this operation"});
  }
}

std::optional<problem> refuse_tenant(const call& request,
                                     const std::string& tenant) {
  const auto& own = request.who.tenant;
  if (!own || *own == tenant)
    return std::nullopt;
  return for_one_tenant(*own);
}

std::optional<problem> narrow(const call& request,
                              std::optional<std::string>& tenant) {
  const auto& own = request.who.tenant;
  if (!own)
    return std::nullopt;
  if (!tenant)
    tenant = *own;
  return refuse_tenant(request, *tenant);
}

} // namespace postrider::api
