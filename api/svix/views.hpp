#pragma once

#include "core/json/json_writer.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/imports/svix_ids.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <optional>
#include <string_view>

namespace postrider::api::svix {

/// Each appends one object, as the clients of Svix read it.
void show_app(json_writer& out, const store::tenant_row& row);
void show_endpoint(json_writer& out, const store::endpoint_row& row);
/// `payload` is any bytes; absent, `{}` is shown.
void show_message(json_writer& out, const store::event_row& row,
                  const std::optional<std::string>& payload);

struct view_options {
  bool with_content = true;
  /// Without it, Svix reports what was cancelled as a success.
  bool expanded_statuses = true;
};
void show_attempt(json_writer& out, const store::attempt_row& row,
                  const std::map<uuid, std::string>& svix_ids,
                  view_options options,
                  const store::event_row* message = nullptr);
/// An endpoint or a message, with the state of one of its deliveries.
void show_destination(json_writer& out, const store::endpoint_row& row,
                      const store::delivery_row& delivery);
void show_attempted_message(json_writer& out,
                            const store::delivery_row& delivery,
                            const std::optional<std::string>& payload,
                            view_options options);

/// The `payload` argument of the functions above.
std::optional<std::string> payload_to_show(store::catalog& db,
                                           const store::event_row& row,
                                           bool with_content);

/// Empty if the application has none.
std::string uid_of(const store::tenant_row& row);

/// The id of an application that has no `uid`.
std::string generate_app_id();
bool is_generated_app_id(std::string_view id);

} // namespace postrider::api::svix
