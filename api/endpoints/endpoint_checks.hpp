#pragma once

#include "api/api.hpp"
#include "api/endpoints/endpoint_body.hpp"

namespace postrider::api {

/// `read_endpoint`, with every check that depends on this node's options.
endpoint_draft read_new_endpoint(const json_value& body,
                                 const api_options& options, faults& found,
                                 std::string_view default_tenant = {});

/// Checks that the changed fields fit those that `row` keeps.
void check_changed_endpoint(const endpoint_fields& change,
                            const store::endpoint_row& row,
                            const address_guard& guard, faults& found);

/// What is valid, but will probably fail. Other tenants' grants have no effect.
std::vector<fault> endpoint_warnings(const std::string& tenant,
                                     const std::string& address,
                                     const auth_members& auth,
                                     const std::vector<grant>& grants);

} // namespace postrider::api
