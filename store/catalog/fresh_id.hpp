#pragma once

#include "core/uuid.hpp"

namespace postrider::store {

/// A UUID (version 7) of this moment that nobody can guess.
uuid fresh_id();

} // namespace postrider::store
