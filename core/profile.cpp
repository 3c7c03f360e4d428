#include "core/profile.hpp"

#include "core/endpoint_field_table.hpp"
#include "core/retry/retry.hpp"

namespace postrider {

namespace {

// For systems that retry whatever failed.
constexpr const char* nearly_all_statuses = "400-599,!401,!403,!410";

/// Every profile sets the fields that come first, so that replacing a profile
/// leaves none of them behind.
endpoint_fields fields_of_profile(std::string_view name) {
  using namespace std::chrono_literals;
  endpoint_fields out;
  out.format = "raw";
  out.ordering = "fifo";
  out.gap_timeout = endpoint_values{}.gap_timeout;
  out.health_policy = "default";
  out.timeout = out.connect_timeout = 0ms;
  if (name == "shop") {
    out.retry = "shop";
    out.retry_statuses = "404,408,429,500-599";
    out.health_policy = "shop";
    out.timeout = 20s;
    out.connect_timeout = 10s;
    out.signature = "shop";
  } else if (name == "relay") {
    out.retry = canonical_retry_text("1s 2s 5s 10s 30s 1m 5m attempts=100");
    out.retry_statuses = nearly_all_statuses;
    out.timeout = 5s;
    out.ordering = "strict";
    out.gap_timeout = 0ms;
    out.format = "envelope";
  } else if (name == "railhook-out" || name == "railhook-in") {
    out.retry = name;
    out.retry_statuses = "408,429,500-599";
    out.timeout = 30s;
    out.ordering = "none";
    out.max_in_flight = 5;
    if (name == "railhook-out")
      out.signature = "v1 header=X-Signature stamp=ms";
  } else if (name == "messages") {
    out.retry = canonical_retry_text("1s attempts=6");
    out.retry_statuses = nearly_all_statuses;
  } else {
    return {};
  }
  return out;
}

/// Railhook numbers the deliveries of an ordered endpoint.
void number_if_ordered(endpoint_fields& fields, std::string_view profile) {
  if (profile == "railhook-out" && fields.ordering && !fields.stream_sequence)
    fields.stream_sequence = fields.ordering == "strict";
}

} // namespace

void apply_profile(endpoint_fields& fields) {
  if (!fields.profile)
    return;
  const auto fill = [](const endpoint_field&, auto& given, const auto& preset) {
    if (!given)
      given = preset;
  };
  for_each_endpoint_field(fill, fields, fields_of_profile(*fields.profile));
  number_if_ordered(fields, *fields.profile);
}

void apply_profile(endpoint_fields& change, std::string_view profile,
                   std::string_view ordering) {
  if (change.profile && change.profile != profile)
    apply_profile(change);
  else if (change.ordering != ordering)
    number_if_ordered(change, profile);
}

} // namespace postrider
