#pragma once

#include "store/catalog/history.hpp"
#include "store/pg/transaction.hpp"

#include <optional>
#include <string>

namespace postrider::store {

/// Whether no attempt with one of these statuses can have succeeded, so that a
/// list need only read the indexes of failures. That holds from 300 on, unless
/// `success_statuses` has ever had one of them in the endpoint, or else in one
/// of the tenant's, or else in any.
bool only_failures_have(transaction& work,
                        const std::optional<status_span>& statuses,
                        const std::optional<std::string>& tenant,
                        const std::optional<uuid>& endpoint);

} // namespace postrider::store
