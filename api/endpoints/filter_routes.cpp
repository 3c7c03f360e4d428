#include "api/common/list.hpp"
#include "api/common/object_body.hpp"
#include "api/endpoints/filter_body.hpp"
#include "api/events/event_name.hpp"
#include "api/routes.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/endpoints/filter_trial.hpp"
#include "store/catalog/events/withheld.hpp"

namespace postrider::api {

namespace {

const shape match_body{
    "FilterTrial",
    "Give exactly one of the two.",
    {{"filter", R"({"type":"object"})", "An event pattern."},
     {"endpoint", id_of_kind("ep"), "The endpoint whose filter is tried."}}};

const shape match_result{
    "FilterResult",
    "",
    {{"event", id_of_kind("evt"), "", always},
     {"matches", a_flag, "", always},
     {"reason", one_of({"too_many_values"}),
      "Set if the payload was too large for this filter."}}};

struct match_request {
  std::optional<filter::compiled> pattern;
  std::optional<std::string> endpoint;
};

match_request read_match(object_reader& body, faults& found) {
  match_request out{read_filter(body, found), body.token("endpoint")};
  if (found.empty() && out.pattern && out.endpoint)
    body.fail("endpoint", "not_together", "cannot be combined with filter");
  if (found.empty() && !out.pattern && !out.endpoint)
    body.fail("filter", "required", "is missing; give it or endpoint");
  return out;
}

void answer_match(call& request, store::catalog& db, const event_name& name,
                  match_request asked) {
  const auto event = find_event(db, name);
  if (!event || !may_see(request, *event))
    return answer(request, no_event());
  if (event->erased_at)
    return answer(request, payload_erased(*event));
  if (store::is_withheld(db, *event))
    return answer(request, payload_withheld());
  if (asked.endpoint) {
    const auto id = parse_endpoint_id(*asked.endpoint);
    const auto row = id ? store::find_endpoint(db, *id) : std::nullopt;
    if (!row || row->tenant != event->tenant)
      return answer(request, no_endpoint());
    asked.pattern = filter::compile(row->filter);
  }
  if (!asked.pattern)
    return answer(request, invalid_field("/endpoint", "bad_filter",
                                         "has an invalid stored filter"));
  const auto result = store::try_filter(db, *asked.pattern, event->id);
  if (result == store::filter_result::no_event)
    return answer(request, no_event());
  json_writer out;
  out.begin_object();
  out.key("event").string(event_public_id(event->id));
  out.key("matches").boolean(result == store::filter_result::matches);
  if (result == store::filter_result::too_many_values)
    out.key("reason").string("too_many_values");
  answer_json(request, 200, std::move(out.end_object()));
}

void match_event(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  auto asked = read_object(*request, match_body.names(), read_match);
  if (auto* refused = std::get_if<problem>(&asked))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [name = std::get<event_name>(name),
                                 asked = std::get<match_request>(asked)](
                                    call& of, store::catalog& db) {
    answer_match(of, db, name, asked);
  });
}

} // namespace

std::vector<route> filter_routes() {
  // Not `read`: a pattern can probe the headers that responses mask.
  return {
      {"POST", "/v1/events/{id}/match", match_event, scope::manage,
       belongs::to_filter,
       operation{
           .id = "match_event",
           .summary = "Try a filter on a stored event",
           .about = "Nothing is stored or sent. An endpoint's `types` are not "
                    "checked. Idempotency-Key is ignored.",
           .query = {{"tenant", an_own_id,
                      "If set, `{id}` may also be a client-assigned event id "
                      "in this tenant."}},
           .body = &match_body,
           .example = R"({"filter":{"payload":{"country":["DE"]}}})",
           .answer = &match_result,
           .refusals = {{409, "not_due"},
                        {410, "payload_erased"},
                        {410, "payload_expired"}},
           // A stored response would outlive the payload's erasure.
           .deduplicates = true,
           .is_slow = true}},
  };
}

} // namespace postrider::api
