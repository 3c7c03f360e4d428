#include "core/template/values.hpp"

#include "core/retry/reset.hpp"

#include <array>

namespace postrider::templates {

namespace {

/// The parts of the public id, laid out as a version 4 UUID, which every
/// validator accepts. The salt has the variant bits of its event's UUID.
uuid delivery_uuid(const inputs& in) {
  const auto ref = in.row.ref();
  const auto high =
      static_cast<std::uint64_t>(ref.id) << 16U | 0x4000U | ref.partition;
  uuid out;
  for (std::size_t i = 0; i < 8; ++i) {
    out.bytes[i] = static_cast<std::uint8_t>(high >> (56 - 8 * i));
    out.bytes[i + 8] = static_cast<std::uint8_t>(ref.salt >> (56 - 8 * i));
  }
  return out;
}

template <std::string event_content::*Field>
std::string_view event_text(const inputs& in) {
  return in.event.*Field;
}

constexpr auto value_table = std::to_array<named_value>({
    {"payload", payload_source{}},
    {"headers", header_source{}},
    {"type", &event_text<&event_content::type>},
    {"kind",
     +[](const inputs& in) -> std::string_view {
       return in.event.kind == event_kind::command ? "command" : "event";
     }},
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
    {"delivery_id", id_source{[](const inputs& in) {
                                return delivery_public_id(in.row.ref());
                              },
                              delivery_uuid}},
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

std::span<const named_value> named_values() {
  return value_table;
}

} // namespace postrider::templates
