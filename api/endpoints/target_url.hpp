#pragma once

#include "core/http/address.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace postrider::api {

struct url_refusal {
  std::string_view code;
  std::string what;
};

/// Why a URL that a customer gave may not be called, as far as it can be told
/// without a lookup. `for_broker`: an HTTP URL is checked like a broker's.
std::optional<url_refusal> refuse_target(const std::string& text,
                                         const address_guard& guard,
                                         bool for_broker = false);

} // namespace postrider::api
