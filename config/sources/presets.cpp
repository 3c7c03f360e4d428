#include "config/sources/presets.hpp"

namespace postrider::config {

namespace {

source_preset debezium_preset() {
  source_preset out;
  out.columns.id = "id";
  out.columns.type = "type";
  out.columns.payload = "payload";
  out.columns.ordering_key = "aggregateid";
  // This layout has no such column. Asking for it to be added is safer than
  // deleting rows by default.
  out.columns.published_at = "published_at";
  out.predates_serial_order = true;
  return out;
}

source_preset relay_preset() {
  source_preset out;
  out.columns.id = "id";
  out.columns.type = "routing_key";
  out.columns.payload = "envelope";
  out.columns.occurred_at = "occurred_at";
  out.columns.published_at = "published_at";
  out.columns.attempts = "attempts";
  out.predates_serial_order = true;
  return out;
}

source_preset messages_preset() {
  source_preset out;
  out.columns.id = "id";
  out.columns.type = "message_name";
  out.columns.payload = "payload";
  out.columns.kind = "message_type";
  out.columns.occurred_at = "created_at";
  out.columns.published_at = "processed_at";
  out.columns.skip_if = "dead_lettered_at";
  out.columns.failed_at = "dead_lettered_at";
  out.columns.attempts = "retry_count";
  out.predates_serial_order = true;
  return out;
}

source_preset symfony_preset() {
  source_preset out;
  out.columns.id = "id";
  out.columns.payload = "body";
  out.columns.headers = "headers";
  out.columns.occurred_at = "created_at";
  out.columns.due_at = "available_at";
  out.columns.claimed_at = "delivered_at";
  out.table = "messenger_messages";
  out.consumer_column = "queue_name";
  out.mapping.envelope = row_envelope::symfony;
  out.mapping.type_header = "type";
  out.polling_mode = source_settings::completion::remove;
  return out;
}

/// Other consumer groups may read the table, so deleting is not the default.
source_preset watermill_preset() {
  source_preset out;
  out.columns.id = "offset";
  out.columns.message_id = "uuid";
  out.columns.payload = "payload";
  out.columns.headers = "metadata";
  out.columns.occurred_at = "created_at";
  out.table.clear();
  out.topic_prefix = "watermill_";
  out.mapping.envelope = row_envelope::watermill;
  out.mapping.allow_null_payload = true;
  return out;
}

source_preset cap_preset(bool is_mysql) {
  source_preset out;
  out.columns.id = "Id";
  out.columns.type = "Name";
  out.columns.payload = "Content";
  out.columns.occurred_at = "Added";
  out.columns.status = "StatusName";
  out.columns.attempts = "Retries";
  out.columns.order = {"Id"};
  // When a delayed row is due, and when CAP may delete a published one.
  out.columns.due_at = out.columns.published_at = "ExpiresAt";
  out.table = is_mysql ? R"("cap.published")" : "cap.published";
  out.status.pending = {"Scheduled", "Delayed", "Queued"};
  out.status.published = "Succeeded";
  out.mapping.envelope = row_envelope::cap;
  out.mapping.allow_null_payload = true;
  return out;
}

source_preset masstransit_preset() {
  source_preset out;
  out.columns.id = "SequenceNumber";
  out.columns.message_id = "MessageId";
  out.columns.type = "MessageType";
  out.columns.payload = "Body";
  out.columns.content_type = "ContentType";
  out.columns.headers = "Headers";
  out.columns.occurred_at = "SentTime";
  out.columns.due_at = "EnqueueTime";
  // A consumer sends the rows of its own outbox.
  out.columns.skip_if = "InboxMessageId";
  out.table = "OutboxMessage";
  out.mapping.envelope = row_envelope::masstransit;
  out.polling_mode = source_settings::completion::remove;
  return out;
}

source_preset modulith_preset(bool is_mysql) {
  source_preset out;
  out.columns.id = "id";
  out.columns.type = "event_type";
  out.columns.payload = "serialized_event";
  out.columns.occurred_at = "publication_date";
  out.columns.published_at = "completion_date";
  out.columns.status = "status";
  out.table = is_mysql ? "EVENT_PUBLICATION" : "event_publication";
  out.consumer_column = "listener_id";
  out.status.published = "COMPLETED";
  out.status.optional = true; // added in version 2
  return out;
}

} // namespace

source_preset preset_named(std::string_view name, source_kind kind) {
  const bool is_mysql = kind == source_kind::mysql_outbox;
  if (name == "relay")
    return relay_preset();
  if (name == "messages")
    return messages_preset();
  if (name == "symfony-messenger")
    return symfony_preset();
  if (name == "watermill")
    return watermill_preset();
  if (name == "cap")
    return cap_preset(is_mysql);
  if (name == "masstransit")
    return masstransit_preset();
  if (name == "spring-modulith")
    return modulith_preset(is_mysql);
  return debezium_preset();
}

} // namespace postrider::config
