#include "api/common/list.hpp"
#include "api/common/object_body.hpp"
#include "api/routes.hpp"
#include "core/public_id.hpp"
#include "store/catalog/deliveries/sequences.hpp"
#include "store/catalog/endpoints/endpoints.hpp"

namespace postrider::api {

namespace {

const shape sequence_start_body{
    "SequenceStart",
    "",
    {{"last", whole_number(0, store::highest_sequence_start),
      "The highest number that receivers may have seen. A sequence that has "
      "passed it stays as it is.",
      always}}};

const shape sequence_shown{
    "Sequence",
    "",
    {{"last", a_count, "The highest number that has been used or skipped.",
      always}}};

void answer_sequence(call& to, std::int64_t last) {
  json_writer out;
  out.begin_object().key("last").number(last);
  out.end_object();
  answer_json(to, 200, std::move(out));
}

std::variant<std::int64_t, problem> read_sequence_start(const call& request) {
  if (auto refused = refuse_media_type(request, {"application/json"}))
    return *std::move(refused);
  return read_object(
      request, sequence_start_body.names(), [](object_reader& body, faults&) {
        body.require("last");
        return body.count("last", store::highest_sequence_start).value_or(0);
      });
}

void get_sequence(call_ptr request) {
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    answer_sequence(of, store::last_sequence(db));
  });
}

void post_sequence(call_ptr request) {
  auto read = read_sequence_start(*request);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request),
            [last = std::get<0>(read)](call& of, store::catalog& db) {
              answer_sequence(of, store::raise_sequence(db, last));
            });
}

void get_stream_sequence(call_ptr request) {
  ask_store_by_id(std::move(request), parse_endpoint_id, no_endpoint,
                  [](call& of, store::catalog& db, const uuid& id) {
                    if (!store::find_endpoint(db, id))
                      return answer(of, no_endpoint());
                    answer_sequence(of, store::last_stream_sequence(db, id));
                  });
}

void post_stream_sequence(call_ptr request) {
  auto read = read_sequence_start(*request);
  if (auto* refused = std::get_if<problem>(&read))
    return answer(*request, std::move(*refused));
  ask_store_by_id(
      std::move(request), parse_endpoint_id, no_endpoint,
      [last = std::get<0>(read)](call& of, store::catalog& db, const uuid& id) {
        const auto row = store::find_endpoint(db, id);
        if (!row)
          return answer(of, no_endpoint());
        if (!row->stream_sequence)
          return answer(of, problem{409, "wrong_state",
                                    "the endpoint has no sequence of its own: "
                                    "turn on stream_sequence, or raise the "
                                    "global sequence"});
        answer_sequence(of, store::raise_stream_sequence(db, id, last));
      });
}

} // namespace

std::vector<route> sequence_routes() {
  return {
      {"GET", "/v1/sequence", get_sequence, scope::admin, belongs::to_platform,
       operation{.id = "get_sequence",
                 .summary = "Get the last global sequence number",
                 .answer = &sequence_shown}},
      {"POST", "/v1/sequence/raise", post_sequence, scope::admin,
       belongs::to_platform,
       operation{.id = "raise_sequence",
                 .summary = "Raise the global sequence",
                 .about = "Applies to deliveries that are created afterwards. "
                          "It cannot be undone.",
                 .body = &sequence_start_body,
                 .example = R"({"last":48291})",
                 .answer = &sequence_shown,
                 .refusals = {{409, "upgrade_in_progress"}}}},
      {"GET", "/v1/endpoints/{id}/sequence", get_stream_sequence, scope::read,
       belongs::to_endpoint,
       operation{.id = "get_endpoint_sequence",
                 .summary = "Get an endpoint's highest stream sequence number",
                 .answer = &sequence_shown}},
      {"POST", "/v1/endpoints/{id}/sequence/raise", post_stream_sequence,
       scope::manage, belongs::to_endpoint,
       operation{.id = "raise_endpoint_sequence",
                 .summary = "Raise an endpoint's stream sequence",
                 .about =
                     "Applies to every stream of the endpoint or its order "
                     "group. It cannot be undone.",
                 .body = &sequence_start_body,
                 .example = R"({"last":1200})",
                 .answer = &sequence_shown,
                 .refusals = {{409, "wrong_state"}}}},
  };
}

} // namespace postrider::api
