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
      "Completed deliveries by outcome.", always},
     {"retries", a_count, "Number of attempts that led to a retry.", always},
     {"success_rate", or_null(a_number),
      "Fraction of attempts that succeeded, 0 to 1.", always},
     {"duration_ms", percentiles_of(or_null(a_count)),
      "Attempt duration percentiles.", always},
     {"oldest_pending_at", or_null(a_time),
      "When the oldest pending event started waiting.", always}}};

std::vector<member> lines() {
  std::vector<member> out;
  for (const auto* name : {"succeeded", "retried", "failed", "cancelled"})
    out.push_back({name, list_of(a_count), "For the `deliveries` metric."});
  for (const auto* name : {"p50", "p95", "p99"})
    out.push_back(
        {name, list_of(or_null(a_count)), "For the `duration_ms` metric."});
  return out;
}

const shape series_shown{
    "Series",
    "",
    {{"since", a_time, "Start of the first step.", always},
     {"step_seconds", a_number, "", always},
     {"series", object_of(lines()), "One value per step."},
     {"groups",
      list_of(object_of({{"tenant", a_text, "", always},
                         {"endpoint", id_of_kind("ep"), ""},
                         {"series", object_of(lines()), "", always}})),
      "Replaces `series` when `group_by` is set."}}};

} // namespace

std::vector<operation> stats_operations() {
  return {
      {.handle = get_endpoint_stats,
       .id = "get_endpoint_stats",
       .summary = "Get an endpoint's recent delivery statistics",
       .query = {{"window", one_of({"1h", "24h", "7d"}), "Defaults to 24h."}},
       .answer = &endpoint_stats},
      {.handle = get_series,
       .id = "get_series",
       .summary = "Get delivery metrics as time series",
       .query = {{"metric", one_of({"deliveries", "duration_ms"}), ""},
                 {"tenant", an_own_id, ""},
                 {"endpoint", id_of_kind("ep"), ""},
                 {"since", a_time,
                  "Defaults to 24 hours ago; at most 8 days ago."},
                 {"until", a_time, "Defaults to now."},
                 {"step", a_text,
                  "A multiple of 5 minutes, from `5m` to `24h`."},
                 {"group_by", one_of({"tenant", "endpoint"}),
                  "Returns one series per group with attempts, for up to 50 "
                  "groups."}},
       .answer = &series_shown,
       .refusals = {{404, "not_found"}, {422, "too_many_groups"}}},
  };
}

} // namespace postrider::api
