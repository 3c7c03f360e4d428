#include "api/common/rfc3339.hpp"
#include "api/deliveries/begin_operation.hpp"
#include "api/deliveries/retry_answers.hpp"
#include "api/routes.hpp"
#include "api/svix/parts.hpp"
#include "store/catalog/statistics.hpp"

namespace postrider::api::svix {

namespace {

const std::vector<std::string> span_members{"since", "until"};

store::dead_letter_filter read_times(object_reader& body, faults&) {
  store::dead_letter_filter out;
  read_span(body, out.since, out.until);
  if (!body.present("since"))
    body.fail("since", "required", "is missing");
  return out;
}

void answer_task(call& to, int status, const store::operation_row& row) {
  const bool running = row.state == "running";
  json_writer out;
  out.begin_object();
  out.key("id").string(operation_public_id(row.id));
  out.key("status").string(running               ? "running"
                           : row.state == "done" ? "finished"
                                                 : "failed");
  out.key("task").string(row.kind == "retry" ? "endpoint.recover"
                                             : "endpoint.replay");
  out.key("data").begin_object();
  out.key("done").number(row.done);
  out.key("skipped").number(row.skipped);
  out.end_object();
  out.key("updatedAt")
      .string(to_rfc3339(
          row.ended_at.value_or(std::chrono::floor<std::chrono::milliseconds>(
              std::chrono::system_clock::now()))));
  out.end_object();
  answer_json(to, status, std::move(out));
}

void resend_message(call_ptr request) {
  const auto message = request->below[0];
  const auto endpoint = request->below[1];
  with_message(
      request, message,
      [request, endpoint](call&, store::catalog&,
                          const store::event_row& event) {
        with_endpoint(
            request, endpoint,
            [event = event.id](call& of, store::catalog& db,
                               const store::endpoint_row& row) {
              store::delivery_filter filter;
              filter.event = event;
              filter.endpoint = row.id;
              const auto found =
                  store::list_deliveries(db, filter, {.limit = 1}).rows;
              if (found.empty())
                return answer(of, no_delivery());
              // One that waits for its first attempt is on its way.
              const auto state = found[0].state;
              if (state != delivery_state::queued
                  && state != delivery_state::held)
                if (auto refused = refusal_of(
                        store::retry_delivery(db, found[0].id, true)))
                  return answer(of, *std::move(refused));
              of.on->engine.changed();
              json_writer out;
              out.begin_object().end_object();
              answer_json(of, 202, std::move(out));
            });
      });
}

void recover_endpoint(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto read = read_object(*request, span_members, read_times);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  with_endpoint(request, request->below[0],
                [filter = std::get<store::dead_letter_filter>(std::move(read))](
                    call& of, store::catalog& db,
                    const store::endpoint_row& row) mutable {
                  filter.endpoint = row.id;
                  filter.tenant = row.tenant;
                  const auto made = begin_operation(
                      of, [&] { return store::start_recovery(db, filter); });
                  if (made)
                    answer_task(of, 202, *made);
                });
}

void get_task(call_ptr request) {
  ask_store_by_id(std::move(request), parse_operation_id, no_operation,
                  [](call& of, store::catalog& db, const uuid& id) {
                    const auto row = store::find_operation(db, id);
                    row ? answer_task(of, 200, *row)
                        : answer(of, no_operation());
                  });
}

void get_endpoint_stats(call_ptr request) {
  auto query = read_parameters(*request, {"since", "until"});
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  std::optional<time_ms> since;
  std::optional<time_ms> until;
  if (auto refused = read_span(std::get<query_values>(query), since, until))
    return answer(*request, *std::move(refused));
  with_endpoint(request, request->below[0],
                [since, until](call& of, store::catalog& db,
                               const store::endpoint_row& row) {
                  const auto rows = store::list_tallies(
                      db, {{}, row.id, since.value_or(time_ms{}), until});
                  const auto open = store::count_open(db, row.id);
                  if (!rows || !open)
                    return answer(of, no_endpoint());
                  tally sum;
                  for (const auto& one : *rows)
                    sum.add(one.counts.counts());
                  json_writer out;
                  out.begin_object();
                  out.key("success").number(sum[tally::succeeded]);
                  out.key("fail").number(sum[tally::failed]);
                  out.key("canceled").number(sum[tally::cancelled]);
                  out.key("pending").number(open->open);
                  out.key("sending").number(0);
                  out.end_object();
                  answer_json(of, 200, std::move(out));
                });
}

void get_health(call_ptr request) {
  for (const auto& check : request->on->engine.ready())
    if (!check.ok)
      return answer(*request,
                    try_again("storage_unavailable",
                              "this node is not ready: " + check.name));
  answer(*request, net::server_response{204, {}, {}});
}

} // namespace

std::vector<route> recovery_routes() {
  return {
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/recover",
       recover_endpoint, scope::manage, belongs::to_tenant},
      {"GET", "/api/v1/background-task/{task}", get_task, scope::read,
       belongs::to_operation},
      {"GET", "/api/v1/app/{app}/endpoint/{endpoint}/stats", get_endpoint_stats,
       scope::read, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/msg/{msg}/endpoint/{endpoint}/resend",
       resend_message, scope::manage, belongs::to_tenant},
      {"GET", "/api/v1/health", get_health, scope::read, belongs::to_filter},
  };
}

} // namespace postrider::api::svix
