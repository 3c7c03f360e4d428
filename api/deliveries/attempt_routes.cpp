#include "api/common/missing.hpp"
#include "api/deliveries/attempt_list.hpp"
#include "api/deliveries/status_filter.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::variant<store::attempt_filter, problem>
read_attempt_filter(const query_values& query) {
  store::attempt_filter filter;
  auto endpoint = read_endpoint_id(query);
  if (auto* refused = std::get_if<problem>(&endpoint))
    return std::move(*refused);
  filter.endpoint = std::get<0>(endpoint);
  auto status = read_status(query);
  if (auto* refused = std::get_if<problem>(&status))
    return std::move(*refused);
  filter.status = std::get<0>(status);
  if (auto text = query.find("event")) {
    filter.event = parse_event_id(*text);
    if (!filter.event)
      return bad_query("event must be an id such as evt_…");
  }
  auto reason = read_end_reason(query);
  if (auto* refused = std::get_if<problem>(&reason))
    return std::move(*refused);
  filter.reason = std::get<0>(std::move(reason));
  auto type = read_type_pattern(query);
  if (auto* refused = std::get_if<problem>(&type))
    return std::move(*refused);
  filter.type = std::get<0>(std::move(type));
  filter.tenant = query.find("tenant");
  auto error = read_failure(query);
  if (auto* refused = std::get_if<problem>(&error))
    return std::move(*refused);
  filter.error = std::get<0>(std::move(error));
  filter.outcome = query.find("outcome");
  if (filter.outcome && *filter.outcome != "succeeded"
      && *filter.outcome != "failed" && *filter.outcome != "cancelled")
    return bad_query("outcome must be succeeded, failed or cancelled");
  if (auto refused = read_span(query, filter.since, filter.until))
    return *std::move(refused);
  return filter;
}

} // namespace

void get_attempts(call_ptr request) {
  answer_list(std::move(request), {"all-attempts", 3}, read_attempt_filter,
              attempts_of, write_attempt);
}

void get_attempt(call_ptr request) {
  auto id = parse_attempt_id(request->parameter);
  if (!id)
    return answer(*request, no_attempt());
  ask_store(std::move(request), [id = *id](call& of, store::catalog& db) {
    auto row = store::find_attempt(db, id);
    if (!row)
      return answer(of, no_attempt());
    json_writer out;
    write_attempt(out, *row);
    answer_json(of, 200, std::move(out));
  });
}

} // namespace postrider::api
