#pragma once

#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/deliveries/operations.hpp"

#include <optional>
#include <string>

// For the transactions that start an operation.
namespace postrider::store {

/// Keeps others from starting one until the transaction ends.
void lock_operation_starts(transaction& work);

/// Takes that lock, and throws `conflict` if too many operations are running.
void refuse_crowd(transaction& work, const std::optional<std::string>& tenant);

std::optional<operation_row> find_operation(transaction& work, const uuid& id);

} // namespace postrider::store
