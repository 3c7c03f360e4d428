#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/imports/imports.hpp"
#include "store/error.hpp"

#include <map>
#include <set>

namespace postrider::store {

/// The effects of the items since the last savepoint.
struct import_step {
  struct new_endpoint {
    const endpoint_import* wanted;
    const import_result* result;
    std::string key;
  };

  std::set<std::string> new_tenants;
  std::map<std::string, int> added; ///< endpoints by tenant
  std::vector<new_endpoint> queued;
};

/// What the items of one transaction share.
struct import_batch {
  catalog& db;
  transaction& work;
  import_mode mode;
  int endpoint_quota = 0; ///< 0: none
  int size = 0;           ///< the number of items
  /// The items' tenants that exist, which are locked, with the number of their
  /// endpoints once it has been needed.
  std::map<std::string, std::optional<int>> tenants = {};
  import_step step = {};

  /// Sets the outcome for something that exists. True if it is to be written.
  bool overwrites(import_result& result) const {
    if (result.differences.empty())
      return false;
    result.outcome = mode.update ? "updated" : "differs";
    return mode.update;
  }
};

/// Rejects the current item.
[[noreturn]] inline void reject_import(const std::string& cause) {
  throw error{error::kind::conflict, cause};
}

/// Layout and the order of members do not matter.
bool same_json(std::string_view a, std::string_view b);

/// Creates the new endpoints, which `import_one` only queues.
void create_queued_endpoints(import_batch& batch);

void import_one(import_batch& batch, const endpoint_import& wanted,
                import_result& result);
void import_one(import_batch& batch, const application_import& wanted,
                import_result& result);
void import_one(import_batch& batch, const event_type_import& wanted,
                import_result& result);

} // namespace postrider::store
