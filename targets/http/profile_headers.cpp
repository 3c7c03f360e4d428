#include "targets/http/profile_headers.hpp"

#include "core/http/header_text.hpp"
#include "core/public_id.hpp"
#include "core/retry/reset.hpp"
#include "targets/http/wire.hpp"

#include <string>

namespace postrider {

void add_profile_headers(header_lines& out, const endpoint& to,
                         const event_content& event, const delivery& of,
                         std::chrono::sys_seconds now) {
  // `delivery.header_prefix` or the signature scheme may use the same names.
  const auto add = [&out](std::string_view name, const std::string& value) {
    if (!value.empty() && out.find(name).empty())
      out.add(name, value);
  };
  const auto event_id = event_public_id(event.id);
  const auto add_idempotency_key = [&] {
    add("Idempotency-Key", event_id + '-' + endpoint_public_id(to.public_id));
  };
  if (to.profile == "shop") {
    add("X-Shopware-Event-Id", event_id);
    add("X-Shopware-Sequence", std::to_string(of.global_sequence()));
    add("X-Shopware-Attempt", std::to_string(attempts_since_reset(of)));
  } else if (to.profile == "railhook-out") {
    const std::chrono::milliseconds time = now.time_since_epoch();
    add("X-Timestamp", std::to_string(time.count()));
    add("X-Event-Id", event_id);
    add("X-Delivery-Id", webhook_id(of));
    add("X-Sequence-Number", std::to_string(of.sequence));
    add_idempotency_key();
  } else if (to.profile == "railhook-in") {
    add("X-Incoming-Event-Id", event_id);
    add("X-Incoming-Request-Id", header_text(event.correlation_id));
    add("X-Forward-Attempt", std::to_string(attempts_since_reset(of) + 1));
    add_idempotency_key();
  }
}

} // namespace postrider
