#pragma once

#include "core/asker.hpp"
#include "store/catalog/catalog.hpp"
#include "store/error.hpp"

#include <functional>

namespace postrider {

/// Runs `job` with a connected catalog on a thread that may block; tenants take
/// turns. `failed` is called instead if the job throws `store::error`, or with
/// a `transient` error if the query queue is full.
using query_fn =
    std::function<void(asker of, std::function<void(store::catalog&)> job,
                       std::function<void(const store::error&)> failed)>;

} // namespace postrider
