#include "core/template/values.hpp"

#include "core/crypto/base64.hpp"
#include "core/retry/reset.hpp"

#include <array>

namespace postrider::templates {

namespace {

std::string delivery_as_text(const inputs& in) {
  return delivery_public_id(in.row.ref());
}

uuid delivery_as_uuid(const inputs& in) {
  return delivery_uuid(in.row.ref());
}

bool is_replayed_delivery(const inputs& in) {
  return in.row.ref().id > in.event.last_delivery;
}

template <std::string event_content::*Field>
std::string_view event_text(const inputs& in) {
  return in.event.*Field;
}

constexpr auto value_table = std::to_array<named_value>({
    {"payload", payload_source{}},
    {"headers", header_source{}},
    {"type", &event_text<&event_content::type>},
    {"kind", +[](const inputs& in) { return event_kind_name(in.event.kind); }},
    {"tenant",
     +[](const inputs& in) -> std::string_view { return in.to.tenant; }},
    {"event_key", +[](const inputs& in) { return in.event_key; }},
    {"ordering_key", &event_text<&event_content::ordering_key>},
    {"correlation_id", &event_text<&event_content::correlation_id>},
    {"producer", &event_text<&event_content::producer>},
    {"schema_version", &event_text<&event_content::schema_version>},
    {"event_id",
     id_source{[](const inputs& in) { return event_public_id(in.event.id); },
               [](const inputs& in) { return in.event.id; }}},
    {"delivery_id", id_source{delivery_as_text, delivery_as_uuid}},
    {"replay_id",
     id_source{delivery_as_text, delivery_as_uuid, is_replayed_delivery}},
    {"endpoint_id",
     id_source{
         [](const inputs& in) { return endpoint_public_id(in.to.public_id); },
         [](const inputs& in) { return in.to.public_id; }}},
    {"occurred_at", +[](const inputs& in) { return occurrence_of(in.event); }},
    {"accepted_at", +[](const inputs& in) { return time_of(in.event.id); }},
    {"sent_at", +[](const inputs& in) { return instant{in.now}; }},
    {"timestamp",
     +[](const inputs& in) { return in.now.time_since_epoch().count(); }},
    {"timestamp_ms",
     +[](const inputs& in) {
       return instant{in.now}.time_since_epoch().count();
     }},
    {"attempt",
     +[](const inputs& in) -> std::int64_t {
       return attempts_since_reset(in.row);
     }},
    {"attempt_number",
     +[](const inputs& in) -> std::int64_t {
       return attempts_since_reset(in.row) + 1;
     }},
    {"sequence", +[](const inputs& in) { return in.row.global_sequence(); }},
    {"stream_sequence", +[](const inputs& in) { return in.row.sequence; }},
});

} // namespace

std::string event_and_endpoint_id(const inputs& in) {
  return encode_hex(sha256(to_string(in.event.id) + to_string(in.to.public_id))
                        .substr(0, 16));
}

std::span<const named_value> named_values() {
  return value_table;
}

} // namespace postrider::templates
