#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/events/event_types.hpp"

#include <optional>
#include <string>

// The queries of event_types.hpp inside a caller's transaction.
namespace postrider::store {

/// Also finds an archived type.
std::optional<event_type_row> find_event_type(transaction& work,
                                              const std::string& name);
event_type_change put_event_type(catalog& db, transaction& work,
                                 const std::string& name,
                                 const event_type_fields& fields,
                                 std::optional<std::int64_t> expected = {});
bool delete_event_type(catalog& db, transaction& work, const std::string& name,
                       std::optional<std::int64_t> expected = {});

} // namespace postrider::store
