#include "api/common/list.hpp"
#include "api/problems/problem_view.hpp"
#include "api/routes.hpp"
#include "api/sources/source_views.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view list_of_problems = "problems";

std::variant<store::problem_filter, problem>
read_problem_filter(const query_values& query, const access& who) {
  auto out = problems_for(who, query.find("tenant"));
  if (auto refused = read_condition_state(query, "state", out.state))
    return *std::move(refused);
  if (out.state == condition_state::ok)
    return bad_query("state must not be ok: only problems are listed");
  const auto kind = query.find("kind");
  if (kind == "endpoint")
    out.with_outboxes = out.with_webhook_sources = false;
  else if (kind == "source")
    out.with_endpoints = false;
  else if (kind)
    return bad_query("kind must be endpoint or source");
  return out;
}

void answer_problems(call& of, store::catalog& db,
                     const store::problem_filter& by, const list_place& place) {
  store::problem_place after;
  if (const auto key = numbers_of(place.key, 3))
    after = {key->at(0), std::max<std::int64_t>(key->at(1), 0), key->at(2)};
  const auto totals = store::count_problems(db, by);
  const auto page =
      page_from(store::list_problems(db, by, after, place.limit + 1),
                place.limit, [](const store::problem_row& row) {
                  return key_of({row.place.severity, row.place.affected,
                                 row.place.number});
                });
  json_writer out;
  out.begin_object();
  write_problem_totals(out.key("totals"), totals);
  out.key("checked_at");
  totals.checked_at ? out.string(to_rfc3339(*totals.checked_at)) : out.null();
  out.key("complete").boolean(totals.is_complete);
  out.key("data").begin_array();
  for (const auto& row : page.rows)
    if (may_see(of, row))
      write_problem_row(out, row, of.who);
  answer_page(of, std::move(out), list_of_problems, place, page.next);
}

void get_problems(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto place = read_place(std::get<query_values>(query), list_of_problems, 3);
  if (auto* refused = std::get_if<problem>(&place))
    return answer(*request, std::move(*refused));
  auto filter =
      read_problem_filter(std::get<query_values>(query), request->who);
  if (auto* refused = std::get_if<problem>(&filter))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [by = std::get<0>(std::move(filter)),
             at = std::get<0>(std::move(place))](call& of, store::catalog& db) {
              answer_problems(of, db, by, at);
            });
}

} // namespace

std::vector<route> problem_routes() {
  return {
      {"GET", "/v1/problems", get_problems, scope::read, belongs::to_filter,
       operation{
           .id = "list_problems",
           .summary = "List endpoints and sources that are not ok, worst first",
           .about = "Only `admin` keys see outbox sources.",
           .query = {{"tenant", an_own_id, ""},
                     {"state",
                      one_of({condition_state_names.begin() + 1,
                              condition_state_names.end()}),
                      ""},
                     {"kind", one_of({"endpoint", "source"}), ""}},
           .answer = &problem_row_shown(),
           .page = true,
           .page_members = {
               {"totals", problem_totals_schema(),
                "Problems in each state, whatever `state` selects.", always},
               {"checked_at", or_null(a_time),
                "When a node last looked for problems.", always},
               {"complete", a_flag,
                "False if that was over 30 s ago, or left endpoints unchecked.",
                always}}}}};
}

} // namespace postrider::api
