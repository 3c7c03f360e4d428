#pragma once

#include "store/catalog/audit.hpp"
#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// Whoever may change the things of one tenant was about to change another's;
/// nothing was changed. (L-03)
class foreign_change : public error {
public:
  foreign_change()
      : error{kind::conflict, "the resource belongs to another tenant"} {}
};

/// Throws it when `by` may not change what is this tenant's.
inline void refuse_foreign(const author& by, const std::string& tenant) {
  if (by.tenant && *by.tenant != tenant)
    throw foreign_change{};
}

} // namespace postrider::store
