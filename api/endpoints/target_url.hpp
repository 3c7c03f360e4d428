#pragma once

#include "core/http/address.hpp"
#include "core/http/url.hpp"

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

/// `https://KE/Y@example.com` is a valid URL with the host `ke`. It cannot be
/// told from an internal host with an @ in its path.
bool host_may_be_credential(const url& server);

inline constexpr const char* unencoded_slash_hint =
    "if the text before the @ is a key or password, write its / as %2F, and "
    "otherwise the @ as %40";

} // namespace postrider::api
