#pragma once

#include "store/catalog/declared/declarations.hpp"
#include "store/catalog/endpoints/catalog_endpoints.hpp"
#include "store/error.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// The steps of `apply_declarations`, all in its transaction.
namespace postrider::store {

/// Each creates or updates a resource and marks it as managed. Returns the
/// action and fields, or nothing if it already matched.
std::optional<resource_change> reconcile(catalog& db, transaction& work,
                                         const declared_tenant& wanted);
std::optional<resource_change> reconcile(catalog& db, transaction& work,
                                         const declared_event_type& wanted);
std::optional<resource_change> reconcile(catalog& db, transaction& work,
                                         const declared_endpoint& wanted);
std::optional<resource_change>
reconcile(catalog& db, transaction& work,
          const webhook_source_definition& wanted);

/// Adds the field if the two JSON texts differ.
void compare_field(std::vector<field_change>& changes, std::string_view field,
                   std::string before, std::string after);
/// The same without revealing the values. An empty one is absent.
void compare_hidden(std::vector<field_change>& changes, std::string_view field,
                    std::string_view before, std::string_view after,
                    std::string_view placeholder = "(hidden)");
std::string json_string(std::string_view text);

/// Completes the result of `reconcile`. `managed` is absent for a resource that
/// did not exist.
std::optional<resource_change> change_of(std::optional<bool> managed,
                                         std::vector<field_change> fields);

} // namespace postrider::store
