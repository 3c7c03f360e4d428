#include "api/common/list.hpp"
#include "api/common/media.hpp"
#include "api/common/missing.hpp"
#include "api/common/views.hpp"
#include "api/deliveries/begin_operation.hpp"
#include "api/deliveries/replay_body.hpp"
#include "api/events/event_name.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

void answer_operation(call& to, int status, const store::operation_row& row) {
  json_writer out;
  write_operation(out, row);
  std::vector<header> headers;
  if (status == 202)
    headers.push_back(
        {"Location", "/v1/operations/" + operation_public_id(row.id)});
  answer_json(to, status, std::move(out), std::move(headers));
}

void count(call& of, store::catalog& db, const replay_wish& wish) {
  const auto found = store::count_replay(db, wish.of);
  if (!found)
    return answer(of, no_endpoint());
  json_writer out;
  out.begin_object();
  out.key(found->whole ? "would_replay" : "would_replay_at_least")
      .number(found->count);
  out.end_object();
  answer_json(of, 200, std::move(out));
}

void begin(call& of, store::catalog& db, const replay_wish& wish) {
  const auto made = begin_operation(
      of, [&] { return store::start_replay(db, wish.of, wish.rate); });
  if (made)
    answer_operation(of, 202, *made);
}

} // namespace

void post_replay(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto wish = read_replay(*request);
  if (auto* refused = std::get_if<problem>(&wish))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [wish = std::get<replay_wish>(std::move(wish))](
                                    call& of, store::catalog& db) {
    wish.dry_run ? count(of, db, wish) : begin(of, db, wish);
  });
}

void replay_event(call_ptr request) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  auto name = read_event_name(*request);
  if (auto* refused = std::get_if<problem>(&name))
    return answer(*request, std::move(*refused));
  auto wish = read_event_replay(*request);
  if (auto* refused = std::get_if<problem>(&wish))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [name = std::get<event_name>(std::move(name)),
                                 wish = std::get<replay_wish>(std::move(wish))](
                                    call& of, store::catalog& db) mutable {
    const auto event = find_event(db, name);
    if (!event)
      return answer(of, no_event());
    if (event->erased_at)
      return answer(of, payload_erased(*event));
    wish.of.event = event->id;
    wish.of.tenant = event->tenant;
    begin(of, db, wish);
  });
}

void get_operations(call_ptr request) {
  struct filter {
    std::optional<std::string> tenant;
    std::optional<std::string> state;
  };
  answer_list(
      std::move(request), {"operations", 1},
      [](const query_values& query) -> std::variant<filter, problem> {
        filter out{query.find("tenant"), query.find("state")};
        if (out.state && *out.state != "running" && *out.state != "done"
            && *out.state != "cancelled" && *out.state != "failed")
          return bad_query("state must be running, done, cancelled or failed");
        return out;
      },
      [](store::catalog& db, const filter& by, const list_place& place) {
        auto found =
            store::list_operations(db, by.tenant, page_at(place), by.state);
        return list_page<store::operation_row>{std::move(found.rows),
                                               key_after(found.next)};
      },
      write_operation);
}

void get_operation(call_ptr request) {
  const auto id = parse_operation_id(request->parameter);
  if (!id)
    return answer(*request, no_operation());
  ask_store(std::move(request), [id = *id](call& of, store::catalog& db) {
    const auto row = store::find_operation(db, id);
    row ? answer_operation(of, 200, *row) : answer(of, no_operation());
  });
}

void cancel_operation(call_ptr request) {
  const auto id = parse_operation_id(request->parameter);
  if (!id)
    return answer(*request, no_operation());
  ask_store(std::move(request), [id = *id](call& of, store::catalog& db) {
    const auto done = store::cancel_operation(db, id);
    if (done == store::cancel_operation_answer::ended)
      return answer(
          of,
          problem{
              409, "wrong_state", "this operation has already ended", {}, {}});
    const auto row = store::find_operation(db, id);
    row ? answer_operation(of, 200, *row) : answer(of, no_operation());
  });
}

} // namespace postrider::api
