#include "core/payload_lifetime.hpp"
#include "store/catalog/declared/reconcile.hpp"
#include "store/catalog/tenants/catalog_tenants.hpp"

#include <fmt/format.h>

namespace postrider::store {

std::optional<resource_change> reconcile(catalog& db, transaction& work,
                                         const declared_tenant& wanted) {
  const auto row = find_tenant(work, wanted.id);
  const auto stored = row.value_or(tenant_row{});
  std::vector<field_change> fields;
  compare_field(fields, "name", json_string(stored.name),
                json_string(wanted.name));
  const auto compare_limit = [&](std::string_view name, auto member) {
    const auto shown = [&](const tenant_limits& limits) {
      const auto& limit = limits.*member;
      return limit ? fmt::format("{}", *limit) : std::string{"null"};
    };
    compare_field(fields, name, shown(stored.limits), shown(wanted.limits));
  };
  compare_limit("max_in_flight", &tenant_limits::max_in_flight);
  compare_limit("rate", &tenant_limits::rate);
  compare_limit("ingest_rate", &tenant_limits::ingest_rate);
  compare_limit("daily_bytes", &tenant_limits::daily_bytes);
  compare_limit("monthly_events", &tenant_limits::monthly_events);
  const auto lifetime = [](const auto& of) {
    return of.payload_lifetime
               ? json_string(payload_lifetime_text(*of.payload_lifetime))
               : std::string{"null"};
  };
  compare_field(fields, "payload_lifetime", lifetime(stored), lifetime(wanted));
  const auto address_list = [](const std::vector<std::string>& addresses) {
    std::string items;
    for (const auto& one : addresses)
      items += (items.empty() ? "" : ",") + json_string(one);
    return '[' + items + ']';
  };
  compare_field(fields, "contacts", address_list(stored.contacts),
                address_list(wanted.contacts));
  auto change = change_of(row ? std::optional{row->managed} : std::nullopt,
                          std::move(fields));
  if (!change)
    return change;
  put_tenant(db, work, wanted.id, wanted.name, wanted.limits, {},
             wanted.contacts, std::make_optional(wanted.payload_lifetime));
  work.exec_params0("update postrider.tenant set managed = true where id = $1 "
                    "and not managed",
                    wanted.id);
  return change;
}

} // namespace postrider::store
