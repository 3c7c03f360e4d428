#include "store/maintenance/tallies.hpp"

#include "store/pg/session.hpp"

#include <string>
#include <utility>
#include <vector>

namespace postrider::store {

namespace {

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
    work.exec0("set local jit = off");
    work.exec_params0(add_sql, number_array(endpoints), text_array(counts));
  });
}

bool tallies::forget() {
  return impl_->link.run([](pqxx::work& work) {
    return work.exec(forget_sql).affected_rows()
               + work.exec(forget_days_sql).affected_rows()
           > 0;
  });
}

} // namespace postrider::store
