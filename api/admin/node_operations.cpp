#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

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

std::vector<operation> node_operations() {
  return {
      {.handle = get_nodes,
       .id = "list_nodes",
       .summary = "List nodes",
       .answer = &nodes_shown},
      {.handle = drain_node,
       .id = "drain_node",
       .summary = "Drain a node: finish in-flight work and take no more",
       .answer = &node_shown},
      {.handle = undrain_node,
       .id = "undrain_node",
       .summary = "Return a drained node to service",
       .answer = &node_shown},
  };
}

} // namespace postrider::api
