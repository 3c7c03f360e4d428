#pragma once

#include "store/catalog/endpoints/endpoints.hpp"

#include <map>

// Finds imported applications and endpoints by the ids that Svix gave them.
namespace postrider::store {

/// `id` itself if that is a tenant, or else the tenant that was imported under
/// it or has it as its uid.
std::optional<std::string> tenant_of_application(catalog& db,
                                                 const std::string& id);

std::optional<endpoint_row> find_imported_endpoint(catalog& db,
                                                   const std::string& tenant,
                                                   const std::string& id);

/// The Svix ids of those of these endpoints that have one, even if deleted.
std::map<uuid, std::string> svix_endpoint_ids(catalog& db,
                                              const std::vector<uuid>& ids);

} // namespace postrider::store
