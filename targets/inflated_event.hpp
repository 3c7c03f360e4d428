#pragma once

#include "core/http/gunzip.hpp"
#include "core/model.hpp"

#include <optional>

namespace postrider::targets {

/// A gzip event as if it had come uncompressed; nothing for any other.
inline std::optional<event_content> inflated(const event_content& event) {
  auto plain = inflated_payload(event.headers, *event.payload);
  if (!plain)
    return std::nullopt;
  auto out = event;
  out.payload = std::make_shared<const std::string>(*std::move(plain));
  std::erase_if(out.headers, declares_gzip);
  return out;
}

} // namespace postrider::targets
