#pragma once

#include "store/catalog/access/audit_values.hpp"
#include "store/catalog/catalog_impl.hpp"

#include <span>
#include <string>
#include <string_view>

namespace postrider::store {

/// Writes into the audit log, in the transaction of the change. `action` is
/// what was done, such as `endpoint.changed`, `object` the public id. Throws
/// `foreign_change` where the author may not do that to `tenant`.
void note(transaction& work, const author& by, std::string_view action,
          const std::string& object, const std::string& tenant,
          const difference& what);
/// One entry for each of `objects`.
void note_all(transaction& work, const author& by, std::string_view action,
              std::span<const std::string> objects, const std::string& tenant,
              const difference& what);

struct audit_change {
  std::string object;
  std::string tenant;
  difference what;
};
/// One entry for each of `changes`.
void note_each(transaction& work, const author& by, std::string_view action,
               std::span<const audit_change> changes);

} // namespace postrider::store
