#pragma once

#include "api/common/list.hpp"

namespace postrider::api {

/// A page of tenants, by id.
inline list_page<store::tenant_row> tenants_of(store::catalog& db,
                                               const store::tenant_listing& how,
                                               const list_place& place) {
  list_page<store::tenant_row> page;
  page.rows = store::list_tenants(db, place.key, place.limit, how);
  if (std::ssize(page.rows) > place.limit) {
    page.rows.pop_back();
    page.next = page.rows.back().id;
  }
  return page;
}

} // namespace postrider::api
