#pragma once

#include "core/json/json_writer.hpp"
#include "store/catalog/endpoints.hpp"
#include "store/catalog/events.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/tenants.hpp"

#include <optional>
#include <string_view>

namespace postrider::api::svix {

/// A message without an id of the caller's may still have a key, from the
/// header `Idempotency-Key`. No id can begin like this.
inline constexpr std::string_view header_key = "idempotency-key:";

/// Each appends one object, as the clients of Svix read it.
void show_app(json_writer& out, const store::tenant_row& row);
void show_endpoint(json_writer& out, const store::endpoint_row& row);
/// `payload` is any bytes; absent, `{}` is shown.
void show_message(json_writer& out, const store::event_row& row,
                  const std::optional<std::string>& payload);
void show_attempt(json_writer& out, const store::attempt_row& row,
                  bool with_content);

} // namespace postrider::api::svix
