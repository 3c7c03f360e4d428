#include "api/tenants/tenant_body.hpp"

#include "core/notifications/mailbox.hpp"
#include "core/text/text_decoder.hpp"
#include "store/catalog/tenants/quota.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

store::contacts_change read_contacts(object_reader& body, faults& found) {
  const auto* list = body.find("contacts");
  if (!list)
    return std::nullopt;
  std::vector<std::string> out;
  if (list->kind == json_kind::null)
    return out;
  if (list->kind != json_kind::array) {
    body.wrong_type("contacts", "an array of e-mail addresses");
    return out;
  }
  const auto items = elements_of(*list);
  if (items.size() > mail::max_contacts) {
    body.fail("contacts", "too_many",
              "must have at most " + std::to_string(mail::max_contacts)
                  + " addresses");
    return out;
  }
  for (std::size_t i = 0; i < items.size(); ++i) {
    const auto text =
        items[i].kind == json_kind::string ? unescape(items[i]) : std::nullopt;
    mail::mailbox parsed;
    if (const auto error = mail::parse_mailbox(text.value_or(""), parsed))
      found.add(body.at("contacts") + '/' + std::to_string(i), "bad_address",
                *error);
    else if (std::ranges::count(out, fold_case(parsed.address), fold_case) == 0)
      out.push_back(std::move(parsed.address));
  }
  return out;
}

} // namespace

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
     {"payload_lifetime", a_text,
      "A duration such as `7d`, or `delivered`, after which payloads are "
      "removed unless a delivery needs them. It also applies to stored "
      "events, so even a PUT that omits it leaves it unchanged."},
     {"contacts", list_of(a_text),
      "Up to 10 e-mail addresses that are notified of failing, disabled and "
      "recovered endpoints."},
     read_only("id", a_text),
     read_only("condition", anything),
     read_only("managed", a_flag),
     read_only("version", a_count),
     read_only("created_at", a_time)}};

store::tenant_change read_tenant_fields(object_reader& body, faults& found) {
  store::tenant_change out;
  out.name = body.free_text("name");
  out.max_in_flight = body.whole("max_in_flight", 1, 100'000);
  out.rate = body.number("rate", 0.001, 1'000'000);
  out.ingest_rate = body.number("ingest_rate", 0.001, 1'000'000);
  out.daily_bytes = body.bytes("daily_bytes", store::most_daily_bytes);
  out.monthly_events = body.whole("monthly_events", 1, most_monthly_events);
  if (body.find("payload_lifetime"))
    out.payload_lifetime.emplace(body.lifetime("payload_lifetime"));
  out.contacts = read_contacts(body, found);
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
