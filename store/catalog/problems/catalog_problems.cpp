#include "store/catalog/catalog_impl.hpp"
#include "store/catalog/problems/problem_rows.hpp"
#include "store/catalog/problems/problems.hpp"

namespace postrider::store {

namespace {

constexpr const char* selected_problems = R"(
from postrider.problem
where ($1::text is null or tenant = $1::text)
  and case when endpoint > 0 then $2::bool when tenant = '' then $3::bool
           else $4::bool end)";

const std::string list_problems_sql =
    "select e.public_id, e.url, e.description, p.source, p.tenant, p.severity, "
    "p.number, "
    + problem_columns() + " from (select * " + selected_problems + R"(
    and ($5::text is null or state = $5::text)
    and (severity, -(waiting + lost), number) > ($6::int8, -$7::int8, $8::int8)
  order by severity, -(waiting + lost), number limit $9::int4) p
left join lateral (select * from postrider.endpoint where id = p.endpoint
                   offset 0) e on true
order by p.severity, -(p.waiting + p.lost), p.number)";

const std::string count_problems_sql =
    std::string{"select state, count(*) as problems, "
                "sum(waiting + lost)::int8 as affected"}
    + selected_problems + " group by state";

constexpr const char* last_scan_sql = R"(
select postrider.epoch_ms(scanned_at) as checked_at,
       completed_at = scanned_at and scanned_at > now() - interval '30 s'
         as is_complete
from postrider.problem_scan)";

problem_row problem_row_of(const pqxx::row& row) {
  problem_row out;
  if (!row["public_id"].is_null())
    out.endpoint = id_of(row["public_id"]);
  out.source = text_of(row["source"]);
  out.tenant = text_of(row["tenant"]);
  out.url = text_of(row["url"]);
  out.description = text_of(row["description"]);
  out.diagnosis = read_condition(row);
  out.place = {row["severity"].as<std::int64_t>(), out.diagnosis.affected(),
               row["number"].as<std::int64_t>()};
  return out;
}

} // namespace

std::vector<problem_row> list_problems(catalog& db, const problem_filter& by,
                                       const problem_place& after, int limit) {
  std::optional<std::string> state;
  if (by.state)
    state = to_string(*by.state);
  return db.state().link.run([&](transaction& work) {
    std::vector<problem_row> out;
    for (const auto& row :
         work.exec_params(list_problems_sql, by.tenant, by.with_endpoints,
                          by.with_outboxes, by.with_webhook_sources, state,
                          after.severity, after.affected, after.number, limit))
      out.push_back(problem_row_of(row));
    return out;
  });
}

problem_totals count_problems(catalog& db, const problem_filter& by) {
  return db.state().link.run([&](transaction& work) {
    problem_totals out;
    const auto scan = work.exec1(last_scan_sql);
    out.checked_at = optional_time_of(scan["checked_at"]);
    out.is_complete = scan["is_complete"].as<bool>(false);
    for (const auto& row :
         work.exec_params(count_problems_sql, by.tenant, by.with_endpoints,
                          by.with_outboxes, by.with_webhook_sources)) {
      if (const auto state = parse_condition_state(row["state"].c_str()))
        out.by_state.at(static_cast<std::size_t>(*state)) =
            row["problems"].as<std::int64_t>();
      out.affected += row["affected"].as<std::int64_t>();
    }
    return out;
  });
}

} // namespace postrider::store
