#include "core/public_id.hpp"
#include "store/catalog/access/catalog_audit.hpp"
#include "store/catalog/deliveries/dead_letter_chunk.hpp"
#include "store/catalog/deliveries/dead_letter_query.hpp"

#include <fmt/core.h>

#include <algorithm>

namespace postrider::store {

namespace {

constexpr int most_groups = 250;

dead_letter_group read_group(const pqxx::row& row) {
  return {id_of(row["endpoint"]), text_of(row["tenant"]),
          text_of(row["error"]),  row["n"].as<std::int64_t>(),
          time_of(row["oldest"]), time_of(row["newest"])};
}

dead_letter_cause read_cause(const pqxx::row& row) {
  return {text_of(row["error"]), row["n"].as<std::int64_t>(),
          row["endpoints"].as<std::int64_t>(), time_of(row["oldest"]),
          time_of(row["newest"])};
}

void note_treated(transaction& work, const author& by,
                  dead_letter_action action, const dead_letter_filter& filter,
                  std::int64_t count) {
  note(work, by,
       action != dead_letter_action::purge ? "dead_letters.retried"
                                           : "dead_letters.purged",
       filter.endpoint ? endpoint_public_id(*filter.endpoint) : "",
       filter.tenant.value_or(""),
       {"", fmt::format(R"({{"count":{}{}}})", count,
                        action == dead_letter_action::reset ? R"(,"reset":true)"
                                                            : "")});
}

} // namespace

dead_letter_summary summarize_dead_letters(catalog& db,
                                           dead_letter_filter filter,
                                           std::optional<int> examine) {
  dead_letter_summary out;
  if (examine)
    out.counted_since = db.state().link.run([&](transaction& work) {
      walk_only(work);
      return dead_letter_query::start_of_latest(work, filter, *examine);
    });
  filter.since = std::max(filter.since, out.counted_since);
  const dead_letter_query those{filter};
  const auto rows = db.state().link.run([&](transaction& work) {
    if (out.counted_since)
      walk_only(work);
    return those.run_on_all(
        work,
        fmt::format(
            "with groups as (select a.endpoint, "
            "postrider.failure(a.status, a.error, a.reason) as error, "
            "count(*) as n, min(a.at) as oldest, max(a.at) as newest "
            "from postrider.attempt a where {} group by 1, 2) "
            "select n, error, id, endpoints, endpoint, tenant, "
            "postrider.epoch_ms(oldest) as oldest, "
            "postrider.epoch_ms(newest) as newest from ("
            "(select g.n, g.error, e.id, null::int8 as endpoints, "
            "e.public_id as endpoint, e.tenant, g.oldest, g.newest "
            "from (select * from groups order by n desc, endpoint, error "
            "limit {}) g join postrider.endpoint e on e.id = g.endpoint) "
            "union all select sum(n)::int8, error, null, count(*), null, null, "
            "min(oldest), max(newest) from groups group by error) r "
            "order by n desc, id, error",
            those.condition(), most_groups));
  });
  for (const auto& row : rows) {
    if (row["endpoints"].is_null()) {
      out.first.push_back(read_group(row));
      continue;
    }
    const auto& cause = out.by_error.emplace_back(read_cause(row));
    out.count += cause.count;
    out.groups += cause.endpoints;
  }
  return out;
}

std::optional<dead_letter_place>
count_dead_letters(catalog& db, const dead_letter_filter& filter,
                   std::int64_t expected, std::int64_t& found) {
  const dead_letter_query those{filter};
  const auto row = db.state().link.run([&](transaction& work) {
    return those.run_on_all(
        work, fmt::format("select count(*) as n, "
                          "(extract(epoch from now()) * 1000000)::int8 as at "
                          "from postrider.attempt a where {}",
                          those.condition()))[0];
  });
  found = row["n"].as<std::int64_t>();
  if (found != expected)
    return std::nullopt;
  return dead_letter_place{row["at"].as<std::int64_t>(), 0};
}

dead_letter_place all_dead_letters(catalog& db) {
  return db.state().link.run([](transaction& work) {
    return dead_letter_place{
        work.exec1("select (extract(epoch from now()) * 1000000)::int8")[0]
            .as<std::int64_t>(),
        0};
  });
}

dead_letter_progress treat_dead_letters(catalog& db, dead_letter_action action,
                                        const dead_letter_filter& filter,
                                        const dead_letter_place& from,
                                        int most) {
  dead_letter_progress out;
  out.next = from;
  const int size = std::min(most, dead_letter_chunk::most);
  for (int looked = 0; looked < most && out.next; looked += size)
    db.state().link.run([&](transaction& work) {
      const auto chunk = treat_chunk(work, action, filter, *out.next, size);
      out.done += chunk.done;
      out.skipped += chunk.looked - chunk.done;
      if (chunk.done > 0)
        note_treated(work, db.state().by, action, filter, chunk.done);
      if (chunk.looked < size)
        out.next.reset();
      else
        out.next->delivery = chunk.last;
    });
  return out;
}

} // namespace postrider::store
