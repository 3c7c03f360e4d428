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

constexpr const char* left_sql = R"(
select ceil(extract(epoch from date_trunc('day', now() at time zone 'UTC')
                               + interval '1 day'
                               - (now() at time zone 'UTC')))::int8)";

} // namespace

own_limits read_intake_limits(catalog& db) {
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
    return out;
  });
}

daily_intake::totals add_daily_bytes(catalog& db,
                                     const daily_intake::counts& fresh) {
  std::vector<std::string> tenants;
  std::vector<std::int64_t> bytes;
  for (const auto& [tenant, count] : fresh) {
    tenants.push_back(tenant);
    bytes.push_back(count);
  }
  return db.state().link.run([&](transaction& work) {
    daily_intake::totals out;
    for (const auto& row : work.exec_params(add_bytes_sql, text_array(tenants),
                                            number_array(bytes)))
      out.bytes.emplace(text_of(row[0]), row[1].as<std::int64_t>());
    out.left = std::chrono::seconds{work.exec1(left_sql)[0].as<std::int64_t>()};
    return out;
  });
}

} // namespace postrider::store
