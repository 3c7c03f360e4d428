#include "api/deliveries/begin_operation.hpp"
#include "api/deliveries/replay_body.hpp"
#include "api/routes.hpp"
#include "api/svix/body_fields.hpp"
#include "api/svix/parts.hpp"
#include "api/svix/query_reader.hpp"

namespace postrider::api::svix {

namespace {

const std::vector<std::string> span_members{"since", "until"};
const std::vector<std::string> bulk_members{
    "since",           "until",   "eventTypes", "status",
    "statusCodeClass", "channel", "tag"};
const std::vector<std::string_view> task_statuses{"running", "finished",
                                                  "failed"};
const std::vector<std::string_view> task_types{
    "endpoint.replay",      "endpoint.recover",
    "endpoint.bulk-replay", "application.purge_content",
    "application.stats",    "message.broadcast",
    "sdk.generate",         "event-type.aggregate"};

std::string_view task_status(const store::operation_row& row) {
  return row.state == "running" ? "running"
         : row.state == "done"  ? "finished"
                                : "failed";
}

std::string_view task_type(const store::operation_row& row) {
  return row.kind == "retry"         ? "endpoint.recover"
         : row.kind == "bulk_replay" ? "endpoint.bulk-replay"
         : row.kind == "erase"       ? "application.purge_content"
                                     : "endpoint.replay";
}

void show_task(json_writer& out, const store::operation_row& row) {
  const auto now = std::chrono::floor<std::chrono::milliseconds>(
      std::chrono::system_clock::now());
  out.begin_object();
  out.key("id").string(operation_public_id(row.id));
  out.key("status").string(task_status(row));
  out.key("task").string(task_type(row));
  out.key("data").begin_object();
  out.key(row.kind == "erase" ? "messagesPurged" : "messagesSent")
      .number(row.done);
  out.key("done").number(row.done);
  out.key("skipped").number(row.skipped);
  out.end_object();
  out.key("updatedAt").string(to_rfc3339(row.ended_at.value_or(now)));
  out.end_object();
}

template <class Start>
void start_task(call& request, Start start) {
  if (const auto made = begin_operation(request, start))
    answer_json(request, 202, render(show_task, *made));
}

template <class Filter>
Filter read_times(object_reader& body, faults&) {
  Filter out;
  body.require("since");
  read_span(body, out.since, out.until);
  return out;
}

store::replay_filter read_bulk_filter(object_reader& body, faults& found) {
  using enum store::replay_choice;
  auto out = read_times<store::replay_filter>(body, found);
  out.bulk = true;
  if (const auto types = read_type_list(body, "eventTypes", found))
    for (const auto& type : *types)
      out.type = out.type ? *out.type + "," + type : type;
  const auto status = body.whole("status", 0, 4);
  out.which = status == 0   ? succeeded
              : status == 2 ? failed
              : status == 4 ? cancelled
                            : any;
  if (status && out.which == any)
    body.fail(
        "status", "out_of_range",
        "must be 0, 2 or 4: pending messages are delivered without a replay");
  out.status_class = body.whole("statusCodeClass", 0, 500);
  if (out.status_class.value_or(0) % 100 != 0)
    body.fail("statusCodeClass", "out_of_range", "must be a multiple of 100");
  refuse_unkept(body, {"channel", "tag"});
  return out;
}

void replay_to_endpoint(call_ptr request, store::replay_filter filter) {
  with_endpoint(std::move(request),
                [filter = std::move(filter)](call& of, auto& db,
                                             const auto& row) mutable {
                  filter.tenant = row.tenant;
                  filter.endpoints = {row.id};
                  start_task(of, [&] {
                    return store::start_replay(db, filter, replay_wish{}.rate);
                  });
                });
}

void replay_missing(call_ptr request) {
  auto filter =
      read_body(*request, span_members, read_times<store::replay_filter>);
  if (!filter)
    return;
  filter->which = store::replay_choice::missing;
  replay_to_endpoint(std::move(request), *std::move(filter));
}

void bulk_replay(call_ptr request) {
  if (auto filter = read_body(*request, bulk_members, read_bulk_filter))
    replay_to_endpoint(std::move(request), *std::move(filter));
}

void recover_endpoint(call_ptr request) {
  auto filter =
      read_body(*request, span_members, read_times<store::dead_letter_filter>);
  if (!filter)
    return;
  with_endpoint(
      std::move(request), [=](call& of, auto& db, const auto& row) mutable {
        filter->endpoint = row.id;
        filter->tenant = row.tenant;
        start_task(of, [&] { return store::start_recovery(db, *filter); });
      });
}

void expunge_all(call_ptr request) {
  with_app(std::move(request), [](call& of, auto& db, const auto& app) {
    start_task(of, [&] { return store::start_erasure(db, app.id); });
  });
}

void get_task(call_ptr request) {
  ask_store_by_id(std::move(request), parse_operation_id, no_operation,
                  [](call& of, store::catalog& db, const uuid& id) {
                    const auto row = store::find_operation(db, id);
                    row ? answer_json(of, 200, render(show_task, *row))
                        : answer(of, no_operation());
                  });
}

void get_tasks(call_ptr request) {
  query_reader query{*request,
                     {"limit", "iterator", "order", "status", "task"}};
  const auto page = query.page("svix-tasks", 1);
  const auto status = query.choice("status", task_statuses);
  const auto type = query.choice("task", task_types);
  if (query.refused())
    return;
  ask_store(std::move(request), [=](call& of, store::catalog& db) {
    auto found = store::list_operations(db, of.who.tenant, page_at(page), {},
                                        !page.descending);
    std::erase_if(found.rows, [&](const store::operation_row& row) {
      return (status && task_status(row) != task_statuses.begin()[*status])
             || (type && task_type(row) != task_types.begin()[*type]);
    });
    answer_rows(of, page, found.rows, key_after(found.next), show_task);
  });
}

} // namespace

std::vector<route> task_routes() {
  return {
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/recover",
       recover_endpoint, scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/replay-missing",
       replay_missing, scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/endpoint/{endpoint}/bulk-replay", bulk_replay,
       scope::manage, belongs::to_tenant},
      {"POST", "/api/v1/app/{app}/msg/expunge-all-contents", expunge_all,
       scope::manage, belongs::to_tenant},
      {"GET", "/api/v1/background-task", get_tasks, scope::read,
       belongs::to_filter},
      {"GET", "/api/v1/background-task/{task}", get_task, scope::read,
       belongs::to_operation},
  };
}

} // namespace postrider::api::svix
