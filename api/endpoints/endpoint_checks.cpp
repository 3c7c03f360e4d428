#include "api/endpoints/endpoint_checks.hpp"

#include "api/common/header_body.hpp"
#include "api/endpoints/access_body.hpp"
#include "api/endpoints/batch_body.hpp"
#include "api/endpoints/broker_fields.hpp"
#include "api/endpoints/target_url.hpp"
#include "api/endpoints/template_body.hpp"

namespace postrider::api {

endpoint_draft read_new_endpoint(const json_value& body,
                                 const api_options& options, faults& found,
                                 std::string_view default_tenant) {
  auto draft = read_endpoint(body, options.guard, found, options.policies,
                             default_tenant);
  refuse_prefix(draft.fields.headers.value_or(std::vector<header>{}),
                options.header_prefix, "/headers", found);
  refuse_signature_under(options.header_prefix, draft.fields, found);
  refuse_masks(draft.fields, found);
  return draft;
}

void check_changed_endpoint(const endpoint_fields& change,
                            const store::endpoint_row& row,
                            const address_guard& guard, faults& found) {
  const auto url = change.url.value_or(row.url);
  if (change.url || change.target || change.auth)
    check_destination(url, change.target.value_or(row.target),
                      change.auth.value_or(row.auth), found);
  check_token_url(change, row, guard, found);
  check_batching(change.batch.value_or(row.batch), url,
                 change.format.value_or(row.format), found);
  check_request_shape(change, row, found);
  check_authorization(change, row, found);
}

std::vector<fault> endpoint_warnings(const std::string& tenant,
                                     const std::string& address,
                                     const auth_members& auth,
                                     const std::vector<grant>& grants) {
  const auto parsed = parse_destination(address);
  const auto* where = std::get_if<destination_url>(&parsed);
  if (!where)
    return {};
  if (host_may_be_credential(where->servers.front()))
    return {
        {"/url", "bad_url",
         std::string{"has an internal host name; "} + unencoded_slash_hint}};
  const broker_settings destination{where->servers, {}, auth};
  if (wants_grant(destination) && !find_grant(&grants, tenant, destination))
    return {
        {"/auth", "bad_auth",
         std::string{missing_grant} + "; attempts fail on a node without one"}};
  return {};
}

} // namespace postrider::api
