#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <optional>
#include <string>

// The queries of tenants.hpp inside a caller's transaction.
namespace postrider::store {

std::optional<tenant_row> find_tenant(transaction& work, const std::string& id,
                                      const char* lock = "");
/// Those that exist, by id.
std::vector<tenant_row> find_tenants(transaction& work,
                                     const std::vector<std::string>& ids);
bool put_tenant(catalog& db, transaction& work, const std::string& id,
                const std::string& name, const tenant_limits& limits,
                std::optional<std::int64_t> expected = {},
                const contacts_change& contacts = {},
                const lifetime_change& lifetime = {});
bool add_tenant(catalog& db, transaction& work, const std::string& id,
                const std::string& name = "", const tenant_limits& limits = {},
                const std::string& metadata = "{}");
/// Never deletes endpoints.
removal delete_tenant(catalog& db, transaction& work, const std::string& id);

} // namespace postrider::store
