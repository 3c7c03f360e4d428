#pragma once

#include "core/json/faults.hpp"
#include "core/json/json_writer.hpp"
#include "store/catalog/deliveries/deliveries.hpp"
#include "store/catalog/deliveries/operations.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/health_view.hpp"
#include "store/catalog/events/events.hpp"
#include "store/catalog/history.hpp"
#include "store/catalog/nodes.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <string_view>

namespace postrider::api {

/// Each appends one object, as the API shows it.
void write_endpoint(json_writer& out, const store::endpoint_row& row,
                    std::string_view secret = {},
                    audience to = audience::operators,
                    const std::vector<fault>& warnings = {});
void write_profile_fields(json_writer& out, const endpoint_fields& fields);
/// The members alone, into an object that was begun.
void write_health_members(json_writer& out, const store::health_view& row);
void write_event_members(json_writer& out, const store::event_row& row);
void write_event(json_writer& out, const store::event_row& row);
void write_delivery(json_writer& out, const store::delivery_row& row);
void write_dead_letter(json_writer& out, const store::delivery_row& row);
void write_attempt(json_writer& out, const store::attempt_row& row);
void write_operation(json_writer& out, const store::operation_row& row);
void write_node(json_writer& out, const store::node_row& row);

/// Closes a page that was opened with `begin_page`. `next` and `previous` are
/// cursors; empty: there is no such page.
void begin_page(json_writer& out);
void end_page(json_writer& out, std::string_view next = {},
              std::string_view previous = {});

} // namespace postrider::api
