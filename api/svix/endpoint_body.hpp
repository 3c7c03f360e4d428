#pragma once

#include "api/common/call.hpp"
#include "core/crypto/signature.hpp"
#include "store/catalog/endpoints.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <variant>

namespace postrider::api::svix {

/// What becomes of a member that is absent: with `change` it stays as it is,
/// else it gets its default.
enum class body_use : std::uint8_t { create, replace, change };

struct endpoint_draft {
  std::string uid;
  endpoint_fields fields;
  std::optional<signing_key> key;
  std::optional<bool> disabled;
};

std::variant<endpoint_draft, problem> read_endpoint(const call& request,
                                                    body_use use);

} // namespace postrider::api::svix
