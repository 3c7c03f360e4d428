#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"
#include "store/catalog/stats/statistics.hpp"

namespace postrider::api::svix {

namespace {

enum class counted_by { delivery, attempt };

template <counted_by unit>
void get_counts(call_ptr request) {
  query_reader query{*request, {"since", "until"}};
  std::optional<time_ms> since;
  std::optional<time_ms> until;
  query.span("since", since, "until", until);
  if (query.refused())
    return;
  with_endpoint(std::move(request), [=](call& of, auto& db, const auto& row) {
    const auto rows =
        store::list_tallies(db, {{}, row.id, since.value_or(time_ms{}), until});
    const auto open = store::count_open(db, row.id);
    if (!rows || !open)
      return answer(of, no_endpoint());
    tally sum;
    for (const auto& one : *rows)
      sum.add(one.counts.counts());
    json_writer out;
    out.begin_object();
    out.key("success").number(sum[tally::succeeded]);
    out.key("canceled").number(sum[tally::cancelled]);
    if (unit == counted_by::attempt) {
      out.key("fail").number(sum.requests() - sum[tally::succeeded]);
    } else {
      out.key("fail").number(sum[tally::failed]);
      out.key("pending").number(open->open);
      out.key("sending").number(0);
    }
    out.end_object();
    answer_json(of, 200, std::move(out));
  });
}

void get_health(call_ptr request) {
  const auto of = std::move(request);
  for (const auto& check : of->on->engine.ready())
    if (!check.ok)
      return answer(*of, try_again("storage_unavailable",
                                   "this node is not ready: " + check.name));
  answer_no_content(*of);
}

} // namespace

std::vector<route> stats_routes() {
  return {
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/stats",
       get_counts<counted_by::delivery>, scope::read, belongs::to_tenant},
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/attempt-stats",
       get_counts<counted_by::attempt>, scope::read, belongs::to_tenant},
      {"GET", "/api/v1/health", get_health, scope::read, belongs::to_filter},
  };
}

} // namespace postrider::api::svix
