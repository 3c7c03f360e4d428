#pragma once

#include "api/common/call.hpp"
#include "store/catalog/events/events.hpp"

#include <optional>
#include <string>
#include <variant>

namespace postrider::api {

/// An event by our id, or by the caller's own one within a tenant.
struct event_name {
  std::optional<uuid> id;
  std::string tenant;
  std::string key;
};

/// What `{id}` in the path and `tenant` in the query say.
std::variant<event_name, problem> read_event_name(const call& request);

std::optional<store::event_row> find_event(store::catalog& db,
                                           const event_name& name);

/// 410: its payload was erased or has expired.
problem payload_erased(const store::event_row& event);

/// Why the payload of an event that was just read has gone since.
problem payload_gone(store::catalog& db, const uuid& event);

/// 409: see store/catalog/events/withheld.hpp.
problem payload_withheld();

} // namespace postrider::api
