#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/declared/declarations.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace postrider::store {

/// Tells a node with an older file from one whose file was rolled back. The
/// database keeps the last 200 fingerprints of each resource, and those that
/// each of the last 256 sources declared. Use it under the lock of
/// `apply_declarations`.
class definition_history {
public:
  definition_history(transaction& work, std::string source,
                     const std::vector<declaration>& declared);

  /// Whether this definition has been replaced or pruned, by a change that the
  /// source has not followed.
  bool is_outdated(const declaration& one) const;

  void record_applied(const declaration& one);
  void record_pruned(const std::string& label);
  void record_source(const std::vector<declaration>& declared);

private:
  using fingerprints = std::set<std::int64_t>;
  struct resource_history {
    fingerprints current; ///< empty after pruning
    fingerprints known;
  };

  transaction& work_;
  std::string source_;
  std::optional<fingerprints> last_declared_;
  std::map<std::string, resource_history> resources_;
};

} // namespace postrider::store
