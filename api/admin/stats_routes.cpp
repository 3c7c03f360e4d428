#include "api/common/list.hpp"
#include "api/common/query.hpp"
#include "api/routes.hpp"
#include "config/nearest.hpp"
#include "core/retry/retry.hpp"
#include "store/catalog/stats/statistics.hpp"

#include <algorithm>
#include <array>
#include <cmath>

namespace postrider::api {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr milliseconds grain = 5min;
constexpr milliseconds longest_span = 24h * 8;
constexpr int most_points = 300;
constexpr std::array<milliseconds, 3> fine_steps{10s, 30s, 1min};
// Two hours, and some more for a client whose clock is behind.
constexpr milliseconds longest_fine_span = 2h + 10min;

constexpr std::array<std::pair<std::string_view, double>, 3> parts{
    {{"p50", 0.5}, {"p95", 0.95}, {"p99", 0.99}}};

time_ms now() {
  return std::chrono::floor<milliseconds>(std::chrono::system_clock::now());
}

time_ms floor_to(time_ms moment, milliseconds step) {
  return time_ms{moment.time_since_epoch() / step * step};
}

void write_number(json_writer& out, const std::optional<milliseconds>& value) {
  value ? out.number(value->count()) : out.null();
}

void write_rate(json_writer& out, const tally& of) {
  const auto all = of.requests();
  out.key("success_rate");
  if (all == 0)
    out.null();
  else
    out.decimal(std::round(static_cast<double>(of[tally::succeeded]) * 1e4
                           / static_cast<double>(all))
                / 1e4);
}

/// The name of the window with this duration; empty if there is none.
std::string_view window_name(std::string_view duration) {
  for (const std::string_view name : {"1h", "24h", "7d"})
    if (parse_duration(name) == parse_duration(duration))
      return name;
  return {};
}

void write_stats(json_writer& out, std::string_view window, time_ms since,
                 const tally& sum, const std::optional<time_ms>& oldest) {
  out.begin_object();
  out.key("window").string(window);
  out.key("since").string(to_rfc3339(since));
  out.key("deliveries").begin_object();
  out.key("succeeded").number(sum[tally::succeeded]);
  out.key("failed").number(sum[tally::failed]);
  out.key("cancelled").number(sum[tally::cancelled]);
  out.key("expired").number(sum.expired_unsent());
  out.end_object();
  out.key("retries").number(sum[tally::retried]);
  write_rate(out, sum);
  out.key("duration_ms").begin_object();
  for (const auto& [name, part] : parts) {
    out.key(name);
    write_number(out, sum.quantile(part));
  }
  out.end_object();
  out.key("oldest_pending_at");
  oldest ? out.string(to_rfc3339(*oldest)) : out.null();
  out.end_object();
}

/// What a chart wants: which numbers, of what, from when to when.
struct chart {
  bool durations = false;
  bool backlog_age = false;
  store::tally_filter of;
  time_ms until;
  milliseconds step{0};
  std::optional<store::tally_groups> by;
};

bool is_of_installation(const chart& what) {
  return !what.of.tenant && !what.of.endpoint && !what.by;
}

std::optional<problem> read_groups(const query_values& query, chart& into) {
  const auto text = query.find("group_by");
  if (!text)
    return std::nullopt;
  if (*text != "tenant" && *text != "endpoint")
    return bad_query("group_by must be tenant or endpoint; series are always "
                     "split by outcome, and counts by type are not collected");
  if (into.of.endpoint)
    return bad_query("group_by and endpoint are mutually exclusive");
  into.by = *text == "tenant" ? store::tally_groups::tenants
                              : store::tally_groups::endpoints;
  return std::nullopt;
}

/// Such that a span has no more points than a chart can show.
milliseconds usual_step(milliseconds span) {
  for (const milliseconds step : {grain, milliseconds{15min}, milliseconds{1h}})
    if (span / step <= most_points)
      return step;
  return 6h;
}

std::optional<problem> read_step(const query_values& query, chart& into) {
  const auto span = into.until - into.of.since;
  into.step = usual_step(span);
  const auto text = query.find("step");
  if (!text)
    return std::nullopt;
  const auto step = parse_duration(*text);
  if (step && std::ranges::count(fine_steps, *step) > 0) {
    if (!is_of_installation(into))
      return bad_query("a step below 5m is available only for the whole "
                       "installation, without tenant, endpoint or group_by");
    if (now() - into.of.since > longest_fine_span)
      return bad_query("a step below 5m needs a since within the last 2 hours");
  } else if (!step || *step % grain != 0ms || *step > 24h) {
    return bad_query("step must be 10s, 30s, 1m or a multiple of 5 minutes, "
                     "such as 5m or 1h, at most 24h");
  }
  if (span / *step > (into.by ? most_points : most_points * 8))
    return bad_query("step is too small for this time range");
  into.step = *step;
  return std::nullopt;
}

std::variant<chart, problem> read_chart(const query_values& query) {
  chart out;
  const std::vector<std::string> metrics{"deliveries", "duration_ms",
                                         "backlog_age"};
  const auto metric = query.find("metric").value_or(metrics.front());
  if (std::find(metrics.begin(), metrics.end(), metric) == metrics.end())
    return bad_query("metric must be deliveries, duration_ms or backlog_age"
                     + config::did_you_mean(metric.substr(0, 64), metrics));
  out.durations = metric == "duration_ms";
  out.backlog_age = metric == "backlog_age";
  out.of.tenant = query.find("tenant");
  if (auto refused = read_endpoint_id(query, out.of.endpoint))
    return *std::move(refused);
  std::optional<time_ms> since;
  if (auto refused = read_span(query, since, out.of.until))
    return *std::move(refused);
  out.until = std::min(out.of.until.value_or(now()), now());
  out.of.since = since.value_or(out.until - 24h);
  if (out.of.since >= out.until || now() - out.of.since > longest_span)
    return bad_query("since must be before until, and no more than 8 days ago");
  if (auto refused = read_groups(query, out))
    return *std::move(refused);
  if (out.backlog_age && !is_of_installation(out))
    return bad_query("backlog_age is available only for the whole "
                     "installation, without tenant, endpoint or group_by");
  if (auto refused = read_step(query, out))
    return *std::move(refused);
  out.of.since = floor_to(out.of.since, out.step);
  return out;
}

void write_series(json_writer& out, const chart& what,
                  const std::vector<store::tally_row>& rows) {
  std::vector<tally> points(static_cast<std::size_t>(
      (what.until - what.of.since + what.step - 1ms) / what.step));
  for (const auto& row : rows) {
    const auto place =
        static_cast<std::size_t>((row.at - what.of.since) / what.step);
    if (row.at >= what.of.since && place < points.size())
      points[place].add(row.counts.counts());
  }
  const auto line = [&](std::string_view name, auto number) {
    out.key(name).begin_array();
    for (const auto& point : points)
      number(point);
    out.end_array();
  };
  out.key("series").begin_object();
  if (what.durations) {
    for (const auto& [name, part] : parts)
      line(name, [&, part = part](const tally& point) {
        write_number(out, point.quantile(part));
      });
  } else {
    for (const auto& [name, kind] : {std::pair{"succeeded", tally::succeeded},
                                     std::pair{"retried", tally::retried},
                                     std::pair{"failed", tally::failed},
                                     std::pair{"cancelled", tally::cancelled}})
      line(name,
           [&, kind = kind](const tally& point) { out.number(point[kind]); });
    line("expired",
         [&](const tally& point) { out.number(point.expired_unsent()); });
  }
  out.end_object();
}

void begin_chart(json_writer& out, const chart& what) {
  out.begin_object();
  out.key("since").string(to_rfc3339(what.of.since));
  out.key("step_seconds").seconds(what.step.count());
}

void answer_groups(call& to, store::catalog& db, const chart& what) {
  const auto found = store::list_tallies(db, what.of, *what.by);
  if (!found)
    return answer(
        to,
        problem{422, "too_many_groups",
                "there are more than "
                    + std::to_string(store::tally_group::most)
                    + " groups: filter by tenant or shorten the time range"});
  json_writer out;
  begin_chart(out, what);
  out.key("groups").begin_array();
  for (const auto& one : *found) {
    if (!may_see(to, one))
      continue;
    out.begin_object().key("tenant").string(one.tenant);
    if (one.endpoint)
      out.key("endpoint").string(endpoint_public_id(*one.endpoint));
    write_series(out, what, one.rows);
    out.end_object();
  }
  out.end_array().end_object();
  answer_json(to, 200, std::move(out));
}

void answer_backlog_age(call& to, store::catalog& db, const chart& what) {
  json_writer out;
  begin_chart(out, what);
  out.key("series").begin_object().key("max_seconds").begin_array();
  for (const auto& age :
       store::list_backlog_ages(db, what.of.since, what.until, what.step))
    age ? out.seconds(age->count()) : out.null();
  out.end_array().end_object().end_object();
  answer_json(to, 200, std::move(out));
}

void get_endpoint_stats(call_ptr request) {
  const auto id = parse_endpoint_id(request->parameter);
  if (!id)
    return answer(*request, no_endpoint());
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  const auto window =
      window_name(std::get<query_values>(query).find("window").value_or("24h"));
  const auto span = parse_duration(window);
  if (!span)
    return answer(*request, bad_query("window must be 1h, 24h or 7d"));
  ask_store(std::move(request),
            [id = *id, window, span = *span](call& of, store::catalog& db) {
              const auto since = floor_to(now() - span, grain);
              const auto rows = store::list_tallies(db, {{}, id, since, {}});
              if (!rows)
                return answer(of, no_endpoint());
              tally sum;
              for (const auto& row : *rows)
                sum.add(row.counts.counts());
              json_writer out;
              write_stats(out, window, since, sum, store::oldest_open(db, id));
              answer_json(of, 200, std::move(out));
            });
}

void get_series(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  auto wanted = read_chart(std::get<query_values>(query));
  if (auto* refused = std::get_if<problem>(&wanted))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [what = std::get<chart>(std::move(wanted))](
                                    call& of, store::catalog& db) {
    if (what.by)
      return answer_groups(of, db, what);
    if (what.backlog_age)
      return answer_backlog_age(of, db, what);
    const auto rows =
        what.step < grain
            ? store::list_fine_tallies(db, what.of.since, what.until)
            : store::list_tallies(db, what.of);
    if (!rows)
      return answer(of, no_endpoint());
    json_writer out;
    begin_chart(out, what);
    write_series(out, what, *rows);
    out.end_object();
    answer_json(of, 200, std::move(out));
  });
}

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
                 {"cancelled", a_count, "", always},
                 {"expired", a_count,
                  "The failed ones that expired while they waited.", always}}),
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
  out.push_back({"expired", list_of(a_count),
                 "The part of `failed` that expired while it waited."});
  for (const auto* name : {"p50", "p95", "p99"})
    out.push_back(
        {name, list_of(or_null(a_count)), "For the `duration_ms` metric."});
  out.push_back({"max_seconds", list_of(or_null(a_number)),
                 "For the `backlog_age` metric: the longest wait of a due "
                 "delivery. Null if no node took a sample."});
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

std::vector<route> stats_routes() {
  return {
      {"GET", "/v1/endpoints/{id}/stats", get_endpoint_stats, scope::read,
       belongs::to_endpoint,
       operation{.id = "get_endpoint_stats",
                 .summary = "Get an endpoint's recent delivery statistics",
                 .query = {{"window", one_of({"1h", "24h", "7d"}),
                            "Defaults to 24h."}},
                 .answer = &endpoint_stats}},
      {"GET", "/v1/series", get_series, scope::read, belongs::to_filter,
       operation{
           .id = "get_series",
           .summary = "Get delivery metrics as time series",
           .query =
               {{"metric", one_of({"deliveries", "duration_ms", "backlog_age"}),
                 "`backlog_age` is for the whole installation only."},
                {"tenant", an_own_id, ""},
                {"endpoint", id_of_kind("ep"), ""},
                {"since", a_time,
                 "Defaults to 24 hours ago; at most 8 days ago."},
                {"until", a_time, "Defaults to now."},
                {"step", a_text,
                 "A multiple of 5 minutes, from `5m` to `24h`. For the whole "
                 "installation and the last 2 hours also `10s`, `30s` or "
                 "`1m`."},
                {"group_by", one_of({"tenant", "endpoint"}),
                 "Returns one series per group with attempts, for up to 50 "
                 "groups."}},
           .answer = &series_shown,
           .refusals = {{404, "not_found"}, {422, "too_many_groups"}}}},
  };
}

} // namespace postrider::api
