#pragma once

#include "api/common/problem.hpp"

#include <optional>
#include <string_view>

namespace postrider::api::svix {

/// 400 `not_supported`. Clients would retry a 501 and not parse its body, and
/// programs take a 404 to mean that an object is gone.
problem not_supported(std::string_view feature, std::string_view advice = {});

/// Names the Svix feature at `path`, if it is one that Postrider lacks.
std::optional<problem> unsupported_feature(std::string_view path);

} // namespace postrider::api::svix
