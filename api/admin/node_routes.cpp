#include "api/common/query.hpp"
#include "api/common/views.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

problem no_node() {
  return not_found("node not found; a node gets a new id when it restarts");
}

void drain(call_ptr request, bool wanted) {
  if (auto refused = refuse_media_type(*request, {"application/json"}))
    return answer(*request, std::move(*refused));
  ask_store_by_id(std::move(request), parse_uuid, no_node,
                  [wanted](call& of, store::catalog& db, const uuid& id) {
                    const auto row = store::drain_node(db, id, wanted);
                    if (!row)
                      return answer(of, no_node());
                    answer_json(of, 200, render(write_node, *row));
                  });
}

void get_nodes(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    json_writer out;
    begin_page(out);
    for (const auto& row : store::list_nodes(db))
      write_node(out, row);
    end_page(out);
    answer_json(of, 200, std::move(out));
  });
}

void drain_node(call_ptr request) {
  drain(std::move(request), true);
}

void undrain_node(call_ptr request) {
  drain(std::move(request), false);
}

const shape node_shown{
    "Node",
    "",
    {{"id", R"({"type":"string","format":"uuid"})", "", always},
     {"name", a_text, "", always},
     {"state",
      one_of(
          {"active", "draining", "drained", "stalled", "stopping", "silent"}),
      "", always},
     {"role", a_text, "", always},
     {"version", a_text, "", always},
     {"started_at", a_time, "", always},
     {"heartbeat_at", a_time, "", always},
     {"silent_seconds", a_number, "Seconds since the last heartbeat.", always},
     {"leases", a_count, "Number of partitions the node owns.", always},
     {"load", a_number,
      "Attempts per second, averaged over about ten seconds. 0 for a node of "
      "release 0.3.0 or earlier.",
      always},
     {"clock_ahead_seconds", a_number, "Clock skew relative to the database.",
      always}}};

const shape nodes_shown{
    "Nodes",
    object_of({{"data", list_of(R"({"$ref":"#/components/schemas/Node"})"),
                "Nodes, sorted by name.", always},
               {"has_more", a_flag, "", always},
               {"next_cursor", or_null(a_text), "", always},
               {"prev_cursor", or_null(a_text), "", always}})};

} // namespace

std::vector<route> node_routes() {
  return {
      {"GET", "/v1/nodes", get_nodes, scope::admin, belongs::to_platform,
       operation{.id = "list_nodes",
                 .summary = "List nodes",
                 .answer = &nodes_shown}},
      {"POST", "/v1/nodes/{id}/drain", drain_node, scope::admin,
       belongs::to_platform,
       operation{.id = "drain_node",
                 .summary =
                     "Drain a node: finish in-flight work and take no more",
                 .answer = &node_shown}},
      {"POST", "/v1/nodes/{id}/undrain", undrain_node, scope::admin,
       belongs::to_platform,
       operation{.id = "undrain_node",
                 .summary = "Return a drained node to service",
                 .answer = &node_shown}},
  };
}

} // namespace postrider::api
