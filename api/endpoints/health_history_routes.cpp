#include "api/common/list.hpp"
#include "api/routes.hpp"
#include "store/catalog/endpoints/health_history.hpp"

namespace postrider::api {

namespace {

constexpr std::string_view list_of_changes = "health-history";

void write_health_change(json_writer& out, const store::health_change& row) {
  out.begin_object();
  out.key("at").string(to_rfc3339(row.at));
  out.key("from").string(row.from);
  out.key("to").string(row.to);
  out.text_if("cause", row.cause);
  out.text_if("origin", row.origin);
  out.text_if("reason", row.reason);
  out.end_object();
}

void get_health_history(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto wanted = read_place(std::get<query_values>(query), list_of_changes, 1);
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  ask_store_by_id(std::move(request), parse_endpoint_id, no_endpoint,
                  [place = std::get<list_place>(std::move(wanted))](
                      call& of, store::catalog& db, const uuid& id) {
                    const auto found =
                        store::list_health_changes(db, id, page_at(place));
                    if (!found)
                      return answer(of, no_endpoint());
                    json_writer out;
                    out.note_owner(found->tenant);
                    begin_page(out);
                    for (const auto& row : found->rows)
                      write_health_change(out, row);
                    answer_page(of, std::move(out), list_of_changes, place,
                                key_after(found->next));
                  });
}

std::string state_or_paused() {
  return one_of({"healthy", "degraded", "suspended", "disabled", "paused"});
}

const shape health_change_shown{
    "HealthChange",
    "",
    {{"at", a_time, "", always},
     {"from", state_or_paused(), "`paused` if the endpoint was resumed.",
      always},
     {"to", state_or_paused(), "`paused` if the endpoint was paused.", always},
     {"cause", a_text, ""},
     {"origin", one_of({"engine", "receiver", "operator"}), ""},
     {"reason", a_text, "The reason given by an operator."}}};

} // namespace

std::vector<route> health_history_routes() {
  return {
      {"GET", "/v1/endpoints/{id}/health/history", get_health_history,
       scope::read, belongs::to_endpoint,
       operation{.id = "list_endpoint_health_changes",
                 .summary = "List an endpoint's health changes, newest first",
                 .about = "The latest 100 changes are kept for 30 days.",
                 .answer = &health_change_shown,
                 .page = true}}};
}

} // namespace postrider::api
