#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/stats/statistics.hpp"

#include <algorithm>
#include <charconv>
#include <limits>

namespace postrider::store {

namespace {

// Eight days of five minutes, and what is left until it is deleted.
constexpr int most_rows = 2'400;

// With `between`, only the primary key gives the order. The index on the time
// would pass the rows of every other tenant and endpoint.
constexpr const char* rows_sql = R"(
select postrider.epoch_ms(at) as at,
       array_to_string(counts, ' ') as counts
from postrider.tally t
where tenant = $1 and endpoint between $2::int8 and $2::int8
  and at > timestamptz 'epoch' + $3::int8 * interval '1 ms' - interval '5 min'
  and at < coalesce(timestamptz 'epoch' + $4::int8 * interval '1 ms',
                    'infinity')
order by t.endpoint, t.at limit $5::int4)";

constexpr const char* fine_rows_sql = R"(
select postrider.epoch_ms(at) as at, array_to_string(counts, ' ') as counts
from postrider.fine_tally
where at >= to_timestamp($1::int8 / 1e3) and at < to_timestamp($2::int8 / 1e3)
order by at)";

constexpr const char* backlog_ages_sql = R"(
select (select max(least(greatest(max_ms, 0), 3153600000000))
        from postrider.backlog_age
        where at >= to_timestamp(step / 1e3)
          and at < to_timestamp(least(step + $3::int8, $2::int8) / 1e3))
from generate_series($1::int8, $2::int8 - 1, $3::int8) as step order by step)";

// Each group is found from the one before it by a look at the key's index, not
// by reading its rows. Before the first comes ($1, $2); behind a group whose
// number is n its tenant has more where n is below $3. Who looks at too many
// without a result gets the last one, too.
constexpr const char* groups_sql = R"(
with recursive groups as (
  (select tenant, endpoint from postrider.tally
   where (tenant, endpoint) > ($1::text collate "C", $2::int8)
     and ($4::text is null or tenant = $4::text)
   order by tenant, endpoint, at limit 1)
  union all
  select n.tenant, n.endpoint from groups g cross join lateral (
    select t.tenant, t.endpoint from postrider.tally t
    where (t.tenant, t.endpoint) > (g.tenant, greatest(g.endpoint, $3::int8))
      and ($4::text is null or t.tenant = $4::text)
    order by t.tenant, t.endpoint, t.at limit 1) n
)
select g.tenant, g.endpoint, g.place,
       (select e.public_id from postrider.endpoint e where e.id = g.endpoint)
from (select *, row_number() over () as place from groups limit $8::int8) g
where g.place = $8::int8
   or (($3::int8 > 0) = (g.endpoint = 0) and exists (
     select from postrider.tally t
     where t.tenant = g.tenant and t.endpoint = g.endpoint
       and t.at > timestamptz 'epoch' + $5::int8 * interval '1 ms'
                  - interval '5 min'
       and t.at < coalesce(timestamptz 'epoch' + $6::int8 * interval '1 ms',
                           'infinity') offset 0))
limit $7::int4)";
constexpr std::int64_t most_looked_at = 50'000;

constexpr const char* find_sql =
    "select id, tenant from postrider.endpoint where public_id = $1::uuid "
    "and deleted_at is null and ($2::text is null or tenant = $2::text)";

constexpr const char* oldest_sql = R"(
select coalesce(postrider.uuid_at(d.scheduled_for), d.event)
from postrider.endpoint e, postrider.open_deliveries(e.id, 0, 1) d
where e.public_id = $1::uuid)";

std::vector<std::int64_t> read_counts(std::string_view text) {
  std::vector<std::int64_t> out;
  const auto* at = text.data();
  const auto* end = at + text.size();
  while (at < end) {
    std::int64_t one = 0;
    at = std::from_chars(at, end, one).ptr + 1;
    // As in add_counts, so that sums cannot overflow.
    out.push_back(std::clamp<std::int64_t>(one, 0, std::int64_t{1} << 40));
  }
  return out;
}

std::vector<tally_row> read_tallies(const pqxx::result& rows) {
  std::vector<tally_row> out;
  for (const auto& row : rows) {
    out.push_back({time_of(row["at"]), {}});
    out.back().counts.add(read_counts(row["counts"].c_str()));
  }
  return out;
}

std::vector<tally_row> rows_of(transaction& work, const std::string& tenant,
                               std::int64_t endpoint, const tally_filter& of) {
  return read_tallies(work.exec_params(rows_sql, tenant, endpoint,
                                       number_of(of.since), number_of(of.until),
                                       most_rows));
}

} // namespace

std::vector<tally_row> list_fine_tallies(catalog& db, time_ms since,
                                         time_ms until) {
  return read_tallies(db.state().link.run([&](transaction& work) {
    return work.exec_params(fine_rows_sql, number_of(since), number_of(until));
  }));
}

std::vector<std::optional<std::chrono::milliseconds>>
list_backlog_ages(catalog& db, time_ms since, time_ms until,
                  std::chrono::milliseconds step) {
  const auto rows = db.state().link.run([&](transaction& work) {
    walk_only(work);
    return work.exec_params(backlog_ages_sql, number_of(since),
                            number_of(until), step.count());
  });
  std::vector<std::optional<std::chrono::milliseconds>> out;
  for (const auto& row : rows) {
    out.emplace_back();
    if (!row[0].is_null())
      out.back().emplace(row[0].as<std::int64_t>());
  }
  return out;
}

std::optional<std::vector<tally_row>> list_tallies(catalog& db,
                                                   const tally_filter& of) {
  using rows = std::optional<std::vector<tally_row>>;
  return db.state().link.run([&](transaction& work) -> rows {
    auto tenant = of.tenant.value_or("");
    std::int64_t endpoint = 0;
    if (of.endpoint) {
      const auto found =
          work.exec_params(find_sql, to_string(*of.endpoint), of.tenant);
      if (found.empty())
        return std::nullopt;
      endpoint = found[0]["id"].as<std::int64_t>();
      tenant = text_of(found[0]["tenant"]);
    }
    work.exec0("set local enable_sort = off");
    return rows_of(work, tenant, endpoint, of);
  });
}

std::optional<std::vector<tally_group>>
list_tallies(catalog& db, const tally_filter& of, tally_groups by) {
  using groups = std::optional<std::vector<tally_group>>;
  constexpr auto behind_all = std::numeric_limits<std::int64_t>::max();
  const bool tenants = by == tally_groups::tenants;
  return db.state().link.run([&](transaction& work) -> groups {
    walk_only(work);
    work.exec0("set local enable_sort = off");
    std::vector<tally_group> out;
    // The rows without a tenant, which are of all, come first.
    for (const auto& row : work.exec_params(
             groups_sql, of.tenant.value_or(""),
             !tenants    ? 0
             : of.tenant ? -1
                         : behind_all,
             tenants ? behind_all : 0, of.tenant, number_of(of.since),
             number_of(of.until), tally_group::most + 1, most_looked_at)) {
      if (std::ssize(out) == tally_group::most
          || row["place"].as<std::int64_t>() == most_looked_at)
        return std::nullopt;
      out.push_back({text_of(row["tenant"]), {}, {}});
      if (!row["public_id"].is_null())
        out.back().endpoint = id_of(row["public_id"]);
      out.back().rows = rows_of(work, out.back().tenant,
                                row["endpoint"].as<std::int64_t>(), of);
    }
    return out;
  });
}

std::optional<time_ms> oldest_open(catalog& db, const uuid& endpoint) {
  return db.state().link.run([&](transaction& work) -> std::optional<time_ms> {
    walk_only(work);
    const auto found = work.exec_params(oldest_sql, to_string(endpoint));
    if (found.empty())
      return std::nullopt;
    return postrider::time_of(id_of(found[0][0]));
  });
}

} // namespace postrider::store
