#pragma once

#include "sources/webhook/request.hpp"
#include "sources/webhook/settings.hpp"

#include <string>

namespace postrider::webhook {

/// The event type of a request that has none.
inline constexpr std::string_view untyped = "webhook";

/// What the provider calls a webhook. Either part may be any bytes, or empty.
struct identity {
  std::string id;
  std::string type;
  /// The type that earlier releases gave it, if they gave it another.
  /// Subscriptions and filters match it as well.
  std::string former_type = {};
};

identity identify(const settings& source, const request& in);

} // namespace postrider::webhook
