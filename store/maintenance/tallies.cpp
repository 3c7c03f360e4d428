#include "store/maintenance/tallies.hpp"

#include "store/pg/session.hpp"

#include <string>
#include <utility>
#include <vector>

namespace postrider::store {

namespace {

// Excludes detach_deleted_tenant, which moves endpoints to another tenant.
constexpr const char* begin_adding_sql =
    "set local jit = off; select pg_advisory_xact_lock_shared(7305452022)";

// In one order for all nodes, so that two which write the same sums never wait
// in a circle.
constexpr const char* add_sql = R"(
with given as (
  select e.tenant, g.endpoint, g.counts::int8[] as counts
  from unnest($1::int8[], $2::text[]) as g(endpoint, counts)
  join postrider.endpoint e on e.id = g.endpoint
)
insert into postrider.tally as t (tenant, endpoint, at, counts)
select coalesce(tenant, ''), coalesce(endpoint, 0),
       date_bin('5 min', now(), timestamptz 'epoch'),
       postrider.sum_counts(counts)
from given
group by grouping sets ((tenant, endpoint), (tenant), ())
order by 1, 2
on conflict (tenant, endpoint, at) do update
  set counts = postrider.add_counts(t.counts, excluded.counts))";

static_assert(tally::failed == 2 && tally::cancelled == 3);
constexpr const char* add_uncounted_sql = R"(
with taken as (
  delete from postrider.uncounted_outcome
  where id = any(array(select id from postrider.uncounted_outcome
                       order by id limit $1::int4 for update skip locked))
  returning *, date_bin('5 min', least(greatest(at, 'epoch'), now()),
                        timestamptz 'epoch') as bin
), added as (
  insert into postrider.tally as t (tenant, endpoint, at, counts)
  select coalesce(e.tenant, ''), coalesce(o.endpoint, 0), o.bin,
         array[0, 0, count(*) filter (where o.outcome <> 'cancelled'),
               count(*) filter (where o.outcome = 'cancelled')]
  from taken o join postrider.endpoint e on e.id = o.endpoint
  group by o.bin, rollup (e.tenant, o.endpoint)
  order by 1, 2, 3
  on conflict (tenant, endpoint, at) do update
    set counts = postrider.add_counts(t.counts, excluded.counts)
)
select event, number, outcome = 'cancelled' as cancelled, reason from taken)";

constexpr const char* forget_sql = R"(
delete from postrider.tally
where ctid = any(array(
  select ctid from postrider.tally where at < now() - interval '8 days'
  limit 1000 for update skip locked)))";

// What tenants have sent is counted by days; nobody asks for more than the
// last.
constexpr const char* forget_days_sql = R"(
delete from postrider.daily_bytes
where ctid = any(array(
  select ctid from postrider.daily_bytes where day < now() - interval '8 days'
  limit 1000 for update skip locked)))";

} // namespace

class tallies::impl {
public:
  explicit impl(database where) : link{std::move(where), "postrider tallies"} {}
  session link;
};

tallies::tallies(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}
tallies::~tallies() = default;

void tallies::add(const std::unordered_map<std::int64_t, tally>& fresh) {
  std::vector<std::int64_t> endpoints;
  std::vector<std::string> counts;
  for (const auto& [endpoint, of] : fresh) {
    endpoints.push_back(endpoint);
    counts.push_back(number_array(of.counts()));
  }
  impl_->link.run([&](pqxx::work& work) {
    work.exec(begin_adding_sql);
    work.exec_params0(add_sql, number_array(endpoints), text_array(counts));
  });
}

std::vector<settlement> tallies::add_uncounted(int limit) {
  const auto rows = impl_->link.run([&](pqxx::work& work) {
    work.exec(begin_adding_sql);
    return work.exec_params(add_uncounted_sql, limit);
  });
  std::vector<settlement> out;
  for (const auto& row : rows) {
    auto& one = out.emplace_back();
    one.event = parse_uuid(row["event"].c_str()).value_or(uuid{});
    one.attempts = row["number"].as<int>();
    one.state = row["cancelled"].as<bool>() ? delivery_state::cancelled
                                            : delivery_state::failed;
    one.reason =
        parse_end_reason(row["reason"].c_str()).value_or(end_reason::none);
    one.sent = false;
  }
  return out;
}

bool tallies::forget() {
  return impl_->link.run([](pqxx::work& work) {
    return work.exec(forget_sql).affected_rows()
               + work.exec(forget_days_sql).affected_rows()
           > 0;
  });
}

} // namespace postrider::store
