#include "api/openapi/operation.hpp"
#include "api/routes.hpp"

namespace postrider::api {

namespace {

std::string percentiles_of(const std::string& each) {
  return object_of({{"p50", each, "", always},
                    {"p95", each, "", always},
                    {"p99", each, "", always}});
}

const shape endpoint_stats{
    "EndpointStats",
    "",
    {{"window", one_of({"1h", "24h", "7d"}), "", always},
     {"since", a_time, "", always},
     {"deliveries",
      object_of({{"succeeded", a_count, "", always},
                 {"failed", a_count, "", always},
                 {"cancelled", a_count, "", always}}),
      "That ended.", always},
     {"retries", a_count, "Attempts that were followed by another.", always},
     {"success_rate", or_null(a_number), "Of the attempts, 0 to 1.", always},
     {"duration_ms", percentiles_of(or_null(a_count)), "Of attempts.", always},
     {"oldest_pending_at", or_null(a_time),
      "Since when the oldest event waits.", always}}};

std::vector<member> lines() {
  std::vector<member> out;
  for (const auto* name : {"succeeded", "retried", "failed", "cancelled"})
    out.push_back({name, list_of(a_count), "Of `deliveries`."});
  for (const auto* name : {"p50", "p95", "p99"})
    out.push_back({name, list_of(or_null(a_count)), "Of `duration_ms`."});
  return out;
}

const shape series_shown{
    "Series",
    "",
    {{"since", a_time, "Where the first step begins.", always},
     {"step_seconds", a_number, "", always},
     {"series", object_of(lines()), "A number for each step."},
     {"groups",
      list_of(object_of({{"tenant", a_text, "", always},
                         {"endpoint", id_of_kind("ep"), ""},
                         {"series", object_of(lines()), "", always}})),
      "With `group_by`, in the place of `series`."}}};

} // namespace

std::vector<operation> stats_operations() {
  return {
      {.handle = get_endpoint_stats,
       .id = "get_endpoint_stats",
       .summary = "Tell how an endpoint has answered lately",
       .query = {{"window", one_of({"1h", "24h", "7d"}), "24h by default."}},
       .answer = &endpoint_stats},
      {.handle = get_series,
       .id = "get_series",
       .summary = "Give numbers over time, for charts",
       .query = {{"metric", one_of({"deliveries", "duration_ms"}), ""},
                 {"tenant", an_own_id, ""},
                 {"endpoint", id_of_kind("ep"), ""},
                 {"since", a_time, "24 hours ago by default, 8 days at most."},
                 {"until", a_time, "Now by default."},
                 {"step", a_text, "Some five minutes: `5m` to `24h`."},
                 {"group_by", one_of({"tenant", "endpoint"}),
                  "A series for each that had any attempts, 50 at most."}},
       .answer = &series_shown,
       .refusals = {{404, "not_found"}, {422, "too_many_groups"}}},
  };
}

} // namespace postrider::api
