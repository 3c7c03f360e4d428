#pragma once

#include "core/model.hpp"
#include "store/database.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace postrider::store {

namespace pg {
class connection;
}

/// Reads large payloads on its own connection, which the first read opens.
/// Throws `error`; not thread-safe.
class payload_reader {
public:
  explicit payload_reader(const database& where);
  ~payload_reader();

  /// The event with its payload, or marked as erased. Nothing if it is gone.
  /// A payload that is still in use is shared instead of read again.
  std::optional<event_content> with_payload(event_content event);

private:
  std::unique_ptr<pg::connection> link_;
  std::map<uuid, std::weak_ptr<const std::string>> in_use_;
};

} // namespace postrider::store
