#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/tenants/tenants.hpp"

namespace postrider::store {

namespace {

constexpr const char* own_sql = R"(
select id, ingest_rate, daily_bytes from postrider.tenant
where ingest_rate is not null or daily_bytes is not null)";

constexpr const char* recreated_sql = R"(
select u.tenant, coalesce(d.bytes, 0) from postrider.tenant_reuse u
left join postrider.daily_bytes d
  on d.tenant = u.tenant and d.day = (now() at time zone 'UTC')::date
where u.first_event >= postrider.uuid_at(date_trunc('day', now(), 'UTC'))
   or u.cached_until > now())";

constexpr const char* daily_usage_sql = R"(
select tenant, bytes from postrider.daily_bytes
where day = (now() at time zone 'UTC')::date)";

// In one order for all nodes, so that two which write the same sums never wait
// in a circle.
constexpr const char* add_bytes_sql = R"(
insert into postrider.daily_bytes as d (tenant, day, bytes)
select t.id, (now() at time zone 'UTC')::date, g.bytes
from unnest($1::text[], $2::int8[]) as g(tenant, bytes)
join postrider.tenant t on t.id = g.tenant
order by 1
on conflict (tenant, day) do update set bytes = d.bytes + excluded.bytes
returning tenant, bytes)";

constexpr const char* monthly_usage_sql = R"(
select t.id, t.monthly_events, coalesce(m.events, 0) from postrider.tenant t
left join postrider.monthly_events m
  on m.tenant = t.id and m.month >= date_trunc('month', now() at time zone 'UTC')
where t.monthly_events is not null)";

constexpr const char* add_events_sql = R"(
insert into postrider.monthly_events as m (tenant, month, events)
select t.id, date_trunc('month', now() at time zone 'UTC'), g.events
from unnest($1::text[], $2::int8[]) as g(tenant, events)
join postrider.tenant t on t.id = g.tenant
order by 1
on conflict (tenant) do update
set month = greatest(m.month, excluded.month),
    events = excluded.events
             + case when m.month < excluded.month then 0 else m.events end
returning tenant, events)";

constexpr const char* left_sql = R"(
select ceil(extract(epoch from date_trunc($1, now() at time zone 'UTC')
                               + ('1 ' || $1)::interval
                               - (now() at time zone 'UTC')))::int8)";

std::chrono::seconds rest_of_period(transaction& work,
                                    const std::string& period) {
  return std::chrono::seconds{
      work.exec_params1(left_sql, period)[0].as<std::int64_t>()};
}

daily_intake::totals add_usage(catalog& db, const char* adding_sql,
                               const char* period,
                               const daily_intake::counts& fresh) {
  std::vector<std::string> tenants;
  std::vector<std::int64_t> bytes;
  for (const auto& [tenant, count] : fresh) {
    tenants.push_back(tenant);
    bytes.push_back(count);
  }
  return db.state().link.run([&](transaction& work) {
    daily_intake::totals out;
    for (const auto& row :
         work.exec_params(adding_sql, text_array(tenants), number_array(bytes)))
      out.bytes.emplace(text_of(row[0]), row[1].as<std::int64_t>());
    out.left = rest_of_period(work, period);
    return out;
  });
}

} // namespace

own_limits read_intake_limits(catalog& db, bool with_daily_usage) {
  return db.state().link.run([&](transaction& work) {
    own_limits out;
    for (const auto& row : work.exec(own_sql)) {
      if (!row[1].is_null())
        out.ingest_rates.emplace(text_of(row[0]), row[1].as<double>());
      if (!row[2].is_null())
        out.daily_bytes.emplace(text_of(row[0]), row[2].as<std::int64_t>());
    }
    for (const auto& row : work.exec(recreated_sql))
      out.recreated.emplace(text_of(row[0]), row[1].as<std::int64_t>());
    for (const auto& row : work.exec(monthly_usage_sql)) {
      out.monthly_events.emplace(text_of(row[0]), row[1].as<std::int64_t>());
      out.events_this_month.bytes.emplace(text_of(row[0]),
                                          row[2].as<std::int64_t>());
    }
    if (with_daily_usage) {
      for (const auto& row : work.exec(daily_usage_sql))
        out.bytes_today.bytes.emplace(text_of(row[0]),
                                      row[1].as<std::int64_t>());
      out.bytes_today.left = rest_of_period(work, "day");
    }
    if (!out.monthly_events.empty())
      out.events_this_month.left = rest_of_period(work, "month");
    return out;
  });
}

daily_intake::totals add_daily_bytes(catalog& db,
                                     const daily_intake::counts& fresh) {
  return add_usage(db, add_bytes_sql, "day", fresh);
}

daily_intake::totals add_monthly_events(catalog& db,
                                        const daily_intake::counts& fresh) {
  return add_usage(db, add_events_sql, "month", fresh);
}

} // namespace postrider::store
