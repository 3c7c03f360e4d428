#include "store/maintenance/tallies.hpp"

#include "store/pg/session.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace postrider::store {

namespace {

// Excludes detach_deleted_tenant, which moves endpoints to another tenant.
constexpr const char* begin_adding_sql =
    "select pg_advisory_xact_lock_shared(7305452022)";

// In one order for all nodes, so that two which write the same sums never wait
// in a circle.
static_assert(tally::expired == 33 && tally::size <= 100);
constexpr const char* add_sql = R"(
with given as (
  select e.tenant, g.endpoint,
         (g.counts::int8[])[1:(select case when postrider.older_node('conditions')
                                           is null then 100 else 33 end)] as counts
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

constexpr const char* add_failures_sql = R"(
insert into postrider.failing_endpoint as f (endpoint, failed_at, score)
select endpoint, now(), failures
from unnest($1::int8[], $2::int8[]) as g(endpoint, failures)
order by 1
on conflict (endpoint) do update
  set failed_at = now(),
      score = excluded.score + least(greatest(f.score, 0), 1e12)
        * least(greatest(1 + postrider.ms_until(f.failed_at) / 3.6e6, 0), 1))";

constexpr const char* add_fine_sql = R"(
insert into postrider.fine_tally as t (at, counts)
select date_bin('10 s', to_timestamp(at), timestamptz 'epoch'),
       postrider.sum_counts(counts::int8[])
from unnest($1::int8[], $2::text[]) as g(at, counts)
group by 1 order by 1
on conflict (at) do update
  set counts = postrider.add_counts(t.counts, excluded.counts))";

static_assert(tally::failed == 2 && tally::cancelled == 3);
// Under an old snapshot only the cursor keeps the search short.
constexpr const char* may_have_uncounted_sql = R"(
select /*plain*/ postrider.has_floor()
       or exists (select from postrider.uncounted_outcome) /*end*/
       /*citus: true */)";

constexpr const char* add_uncounted_sql = R"(
with taken as (
  delete from postrider.uncounted_outcome
  where id = any(array(select id from postrider.uncounted_outcome
                       where id > greatest($2::int8, (
                         select $3::int8 where postrider.has_floor()))
                       order by id limit $1::int4 for update skip locked))
  returning *, date_bin('5 min', least(greatest(at, 'epoch'), now()),
                        timestamptz 'epoch') as bin,
            date_bin('10 s', least(greatest(at, 'epoch'), now()),
                     timestamptz 'epoch') as fine_bin
), added_fine as (
  insert into postrider.fine_tally as t (at, counts)
  select fine_bin, array[0, 0, count(*) filter (where outcome <> 'cancelled'),
                         count(*) filter (where outcome = 'cancelled')]
         || array_fill(0::int8, array[29])
         || count(*) filter (where reason = 'expired')
  from taken group by 1 order by 1
  on conflict (at) do update
    set counts = postrider.add_counts(t.counts, excluded.counts)
), committed_late as (
  -- The scan for missed events may have passed their time.
  insert into postrider.missed_change (endpoint, ended_from, ended_until)
  select endpoint, min(at) - interval '1 ms', max(at) + interval '1 ms'
  from taken where at < now() - interval '10 s' and isfinite(at) group by endpoint
), added as (
  insert into postrider.tally as t (tenant, endpoint, at, counts)
  select coalesce(e.tenant, ''), coalesce(o.endpoint, 0), o.bin,
         array[0, 0, count(*) filter (where o.outcome <> 'cancelled'),
               count(*) filter (where o.outcome = 'cancelled')]
         || case when bool_or(o.reason = 'expired')
                  and (select postrider.older_node('conditions')) is null
                 then array_fill(0::int8, array[29])
                      || count(*) filter (where o.reason = 'expired') end
  from taken o join postrider.endpoint e on e.id = o.endpoint
  group by o.bin, rollup (e.tenant, o.endpoint)
  order by 1, 2, 3
  on conflict (tenant, endpoint, at) do update
    set counts = postrider.add_counts(t.counts, excluded.counts)
)
select id, event, number, outcome = 'cancelled' as cancelled, reason from taken)";

} // namespace

/// Keeps the search for uncounted outcomes away from those that were taken. A
/// row that commits over 10 s late under an old snapshot waits until that ends.
struct uncounted_cursor {
  void took(std::int64_t last, bool was_full) {
    chunk_after = was_full ? last : 0;
    highest = std::max(highest, last);
    if (const auto now = std::chrono::steady_clock::now(); now >= advance_at) {
      advance_at = now + std::chrono::seconds{10};
      floor = std::exchange(next_floor, highest);
    }
  }

  std::int64_t chunk_after = 0;
  std::int64_t floor = 0; ///< applies only under an old snapshot
  std::int64_t next_floor = 0;
  std::int64_t highest = 0;
  std::chrono::steady_clock::time_point advance_at;
};

class tallies::impl {
public:
  explicit impl(database where) : link{std::move(where), "postrider tallies"} {}
  session link;
  uncounted_cursor uncounted;
};

tallies::tallies(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}
tallies::~tallies() = default;

session& tallies::link() {
  return impl_->link;
}

void tallies::add(const std::unordered_map<std::int64_t, tally>& fresh) {
  std::vector<std::int64_t> endpoints;
  std::vector<std::string> counts;
  std::vector<std::int64_t> failing;
  std::vector<std::int64_t> failures;
  for (const auto& [endpoint, of] : fresh) {
    endpoints.push_back(endpoint);
    counts.push_back(number_array(of.counts()));
    if (const auto failed = of[tally::retried] + of[tally::failed]) {
      failing.push_back(endpoint);
      failures.push_back(failed);
    }
  }
  impl_->link.run([&](transaction& work) {
    work.exec(begin_adding_sql);
    work.exec_params0(add_sql, number_array(endpoints), text_array(counts));
    if (!failing.empty())
      work.exec_params0(add_failures_sql, number_array(failing),
                        number_array(failures));
  });
}

void tallies::add_fine(const std::map<std::chrono::sys_seconds, tally>& fresh) {
  std::vector<std::int64_t> times;
  std::vector<std::string> counts;
  for (const auto& [at, of] : fresh) {
    times.push_back(at.time_since_epoch().count());
    counts.push_back(number_array(of.counts()));
  }
  impl_->link.run([&](transaction& work) {
    work.exec_params0(add_fine_sql, number_array(times), text_array(counts));
  });
}

std::vector<settlement> tallies::add_uncounted(int limit) {
  if (!impl_->link.poll(may_have_uncounted_sql)[0][0].as<bool>()) {
    impl_->uncounted.took(0, false);
    return {};
  }
  const auto rows = impl_->link.run([&](transaction& work) {
    work.exec(begin_adding_sql);
    if (work.distributed())
      work.exec_params("select postrider.take_uncounted_outcomes($1::int4)",
                       limit);
    return work.exec_params(add_uncounted_sql, limit,
                            impl_->uncounted.chunk_after,
                            impl_->uncounted.floor);
  });
  std::vector<settlement> out;
  std::int64_t last = 0;
  for (const auto& row : rows) {
    last = std::max(last, row["id"].as<std::int64_t>());
    auto& one = out.emplace_back();
    one.event = parse_uuid(row["event"].c_str()).value_or(uuid{});
    one.attempts = row["number"].as<int>();
    one.state = row["cancelled"].as<bool>() ? delivery_state::cancelled
                                            : delivery_state::failed;
    one.reason =
        parse_end_reason(row["reason"].c_str()).value_or(end_reason::none);
    one.sent = false;
  }
  impl_->uncounted.took(last, std::ssize(out) == limit);
  return out;
}

} // namespace postrider::store
