#include "api/tenants/tenant_body.hpp"

#include "store/catalog/tenants/quota.hpp"

namespace postrider::api {

constexpr int most_monthly_events = 2'000'000'000;

const shape tenant_body{
    "TenantSettings",
    "In an update, omitted fields are unchanged and `null` restores the "
    "configured default.",
    {{"name", free_text_up_to(255), ""},
     {"max_in_flight", whole_number(1, 100'000),
      "Maximum concurrent delivery requests per node."},
     {"rate", number_from(0.001, 1'000'000),
      "Maximum attempts per second per node."},
     {"ingest_rate", number_from(0.001, 1'000'000),
      "Maximum events published per second per node. Excess requests get 429."},
     {"daily_bytes", whole_number(1, store::most_daily_bytes),
      "Payload quota in bytes per UTC day, across all nodes. Excess requests "
      "get 429."},
     {"monthly_events", whole_number(1, most_monthly_events),
      "Event quota per UTC calendar month, across all nodes. Excess requests "
      "get 429."},
     read_only("id", a_text),
     read_only("managed", a_flag),
     read_only("version", a_count),
     read_only("created_at", a_time)}};

store::tenant_change read_tenant_fields(object_reader& body) {
  store::tenant_change out;
  out.name = body.free_text("name");
  out.max_in_flight = body.whole("max_in_flight", 1, 100'000);
  out.rate = body.number("rate", 0.001, 1'000'000);
  out.ingest_rate = body.number("ingest_rate", 0.001, 1'000'000);
  out.daily_bytes = body.bytes("daily_bytes", store::most_daily_bytes);
  out.monthly_events = body.whole("monthly_events", 1, most_monthly_events);
  if (body.is_null("name"))
    out.name = "";
  if (body.is_null("max_in_flight"))
    out.max_in_flight = 0;
  if (body.is_null("rate"))
    out.rate = 0;
  if (body.is_null("ingest_rate"))
    out.ingest_rate = 0;
  if (body.is_null("daily_bytes"))
    out.daily_bytes = 0;
  if (body.is_null("monthly_events"))
    out.monthly_events = 0;
  return out;
}

store::tenant_limits limits_of(const store::tenant_change& body) {
  store::tenant_limits out;
  if (body.max_in_flight.value_or(0) > 0)
    out.max_in_flight = body.max_in_flight;
  if (body.rate.value_or(0) > 0)
    out.rate = body.rate;
  if (body.ingest_rate.value_or(0) > 0)
    out.ingest_rate = body.ingest_rate;
  if (body.daily_bytes.value_or(0) > 0)
    out.daily_bytes = body.daily_bytes;
  if (body.monthly_events.value_or(0) > 0)
    out.monthly_events = body.monthly_events;
  return out;
}

} // namespace postrider::api
