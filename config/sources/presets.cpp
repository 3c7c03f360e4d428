#include "config/sources/presets.hpp"

namespace postrider::config {

source_columns preset_columns(std::string_view preset) {
  source_columns out;
  out.id = "id";
  out.payload = "payload";
  out.published_at = "published_at";
  if (preset == "relay") {
    out.type = "routing_key";
    out.payload = "envelope";
    out.occurred_at = "occurred_at";
    out.attempts = "attempts";
  } else if (preset == "messages") {
    out.type = "message_name";
    out.kind = "message_type";
    out.occurred_at = "created_at";
    out.published_at = "processed_at";
    out.skip_if = out.failed_at = "dead_lettered_at";
    out.attempts = "retry_count";
  } else {
    // This layout has no `published_at`. Asking for that column to be added is
    // safer than deleting rows by default.
    out.type = "type";
    out.ordering_key = "aggregateid";
  }
  return out;
}

} // namespace postrider::config
