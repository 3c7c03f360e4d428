#include "api/common/query.hpp"
#include "api/common/rfc3339.hpp"
#include "api/common/views.hpp"
#include "api/routes.hpp"
#include "core/limits/throttle_advice.hpp"
#include "store/catalog/tenants/throttles.hpp"

#include <algorithm>

namespace postrider::api {

namespace {

void write_throttle(json_writer& out, const store::throttle_row& row) {
  out.begin_object();
  out.key("tenant").string(row.tenant);
  out.key("resource").string(row.resource);
  out.key("node").string(row.node);
  out.key("since").string(to_rfc3339(row.since));
  if (const auto* name = std::ranges::find(shared_resource_names, row.resource);
      name != shared_resource_names.end()) {
    const auto advice = advice_for(
        static_cast<shared_resource>(name - shared_resource_names.begin()));
    out.key("cause").string(advice.cause);
    out.key("remedy").string(advice.remedy);
  }
  out.end_object();
}

void get_throttles(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    json_writer out;
    begin_page(out);
    for (const auto& row : store::list_throttles(db))
      write_throttle(out, row);
    end_page(out);
    answer_json(of, 200, std::move(out));
  });
}

const shape throttles_shown{
    "Throttles",
    "",
    {{"data",
      list_of(object_of(
          {{"tenant", a_text, "", always},
           {"resource", a_text, "What it is using more than its share of.",
            always},
           {"node", a_text, "The name of the node that slows it.", always},
           {"since", a_time, "", always},
           {"cause", a_text, ""},
           {"remedy", a_text, ""}})),
      "Sorted by tenant, resource and node; at most 1,000 for each node.",
      always},
     {"has_more", a_flag, "", always},
     {"next_cursor", or_null(a_text), "", always},
     {"prev_cursor", or_null(a_text), "", always}}};

} // namespace

std::vector<route> throttle_routes() {
  return {
      {"GET", "/v1/throttles", get_throttles, scope::read, belongs::to_platform,
       operation{
           .id = "list_throttles",
           .summary = "List tenants that are being slowed, and why",
           .about =
               "An entry stays for a minute after its tenant was "
               "last over its share. A tenant's key cannot use this route.",
           .answer = &throttles_shown}},
  };
}

} // namespace postrider::api
