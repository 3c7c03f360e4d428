#pragma once

#include "api/common/call.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/secrets/sealed_kinds.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace postrider::api {

/// One endpoint with its ETag, and its place when it is new. `secret` is shown
/// where it is given.
void answer_endpoint(call& to, int status, const store::endpoint_row& row,
                     std::string_view secret = {},
                     const std::vector<fault>& warnings = {});

/// Makes one. A problem when another of its tenant has the uid; nothing when
/// there is no such tenant.
std::variant<std::optional<store::endpoint_row>, problem>
make_endpoint(store::catalog& db, const std::string& tenant,
              const std::string& uid, const endpoint_fields& fields,
              const store::any_signing_key& key,
              store::first_state state = store::first_state::enabled);

} // namespace postrider::api
