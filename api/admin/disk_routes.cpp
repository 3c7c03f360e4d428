#include "api/common/query.hpp"
#include "api/common/rfc3339.hpp"
#include "api/routes.hpp"
#include "store/maintenance/disk_use.hpp"

#include <cmath>

namespace postrider::api {

namespace {

void write_forecast_bytes(json_writer& out, double bytes) {
  if (std::isfinite(bytes))
    out.number(std::llround(std::min(bytes, 9e18)));
  else
    out.null();
}

void write_disk_share(json_writer& out, const store::disk_share& share) {
  out.begin_object();
  out.text_if("kind", share.kind);
  out.key("bytes").number(share.bytes);
  write_forecast_bytes(out.key("growth_bytes_per_day"),
                       share.forecast.daily_bytes);
  out.key("levels_off").boolean(share.forecast.levels_off());
  write_forecast_bytes(out.key("level_off_bytes"), share.forecast.level_bytes);
  out.end_object();
}

void write_expired_days(json_writer& out, const store::expired_days& kept) {
  out.begin_object();
  out.key("kind").string(kept.kind);
  out.key("reason").string(to_string(kept.reason));
  out.key("cause").string(cause_of(kept));
  out.key("remedy").string(remedy_of(kept.reason));
  out.key("oldest_day").string(kept.oldest);
  out.key("days").number(kept.days);
  out.key("reduced_days").number(kept.reduced_days);
  out.key("bytes").number(kept.bytes);
  out.end_object();
}

void write_space_holder(json_writer& out, const store::space_holder& one) {
  out.begin_object();
  out.key("kind").string(one.slot ? "replication_slot" : "snapshot");
  out.key("description").string(one.description);
  out.key("wal_bytes").number(one.wal_bytes);
  out.end_object();
}

void write_task_state(json_writer& out, const store::task_state& one) {
  out.begin_object();
  out.key("task").string(one.of.task);
  out.key("lag_seconds").seconds(one.of.lag.count());
  out.key("behind").boolean(one.behind);
  out.end_object();
}

void write_disk_use(json_writer& out, const store::disk_use& use) {
  const auto list = [&out](const char* name, const auto& rows, auto write) {
    out.key(name).begin_array();
    for (const auto& row : rows)
      write(out, row);
    out.end_array();
  };
  out.begin_object();
  out.key("measured_at").string(to_rfc3339(use.measured_at));
  out.key("forecast_basis")
      .string(
          store::forecast_basis_names.at(static_cast<std::size_t>(use.basis)));
  write_disk_share(out.key("total"), use.total);
  list("kinds", use.kinds, write_disk_share);
  list("expired", use.expired, write_expired_days);
  out.key("much_expired").boolean(use.much_expired);
  list("holders", use.holders, write_space_holder);
  list("tasks", use.tasks, write_task_state);
  out.end_object();
}

void get_disk(call_ptr request) {
  auto query = read_query(*request);
  if (auto* refused = std::get_if<problem>(&query))
    return answer(*request, std::move(*refused));
  ask_store(std::move(request), [](call& of, store::catalog& db) {
    const auto& options = of.on->options;
    answer_json(
        of, 200,
        render(write_disk_use,
               store::assess_disk(*options.disk->read(db), options.retention)));
  });
}

template <std::size_t Size>
std::string one_of_names(const std::array<std::string_view, Size>& names) {
  return one_of({names.begin(), names.end()});
}

std::string disk_share_schema(std::vector<member> members) {
  members.insert(
      members.end(),
      {{"bytes", a_count, "With indexes, and without WAL.", always},
       {"growth_bytes_per_day", or_null(a_count),
        "What a day adds until retention deletes as much. Null if unknown.",
        always},
       {"levels_off", a_flag, "False if a retention is `0s`.", always},
       {"level_off_bytes", or_null(a_count),
        "The largest size at the recent traffic, without expired days. Null "
        "if it is unknown or there is none.",
        always}});
  return object_of(members);
}

const shape disk_shown{
    "Disk",
    "",
    {{"measured_at", a_time, "At most 15 minutes ago.", always},
     {"forecast_basis", one_of_names(store::forecast_basis_names),
      "How much traffic the forecasts rest on. With `none` they are unknown, "
      "and with `hours` rough.",
      always},
     {"total", disk_share_schema({}), "", always},
     {"kinds",
      list_of(disk_share_schema(
          {{"kind", one_of_names(store::disk_kind_names), "", always}})),
      "", always},
     {"expired",
      list_of(object_of(
          {{"kind", one_of({"events", "attempts"}), "", always},
           {"reason", one_of_names(store::keep_reason_names), "", always},
           {"cause", a_text, "The reason in words.", always},
           {"remedy", a_text, "", always},
           {"oldest_day", R"({"type":"string","format":"date"})", "", always},
           {"days", a_count, "", always},
           {"reduced_days", a_count,
            "Of `days`, those that have only the needed events.", always},
           {"bytes", a_count, "", always}})),
      "Days that are stored past their retention, largest group first.",
      always},
     {"much_expired", a_flag,
      "Whether those that are not `due` take over 1 GiB and a quarter of the "
      "total.",
      always},
     {"holders",
      list_of(object_of(
          {{"kind", one_of({"snapshot", "replication_slot"}), "", always},
           {"description", a_text, "", always},
           {"wal_bytes", a_count, "The WAL that a slot retains.", always}})),
      "What keeps PostgreSQL from reusing space; up to five of each kind.",
      always},
     {"tasks",
      list_of(
          object_of({{"task", a_text, "", always},
                     {"lag_seconds", a_number,
                      "How long it has been due without finishing.", always},
                     {"behind", a_flag, "", always}})),
      "The maintenance tasks.", always}}};

} // namespace

std::vector<route> disk_routes() {
  return {{"GET", "/v1/disk", get_disk, scope::admin, belongs::to_platform,
           operation{.id = "get_disk",
                     .summary = "Get the database's size, growth and "
                                "maintenance lag",
                     .answer = &disk_shown}}};
}

} // namespace postrider::api
