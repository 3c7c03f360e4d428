#include "cli/doctor/disk_checks.hpp"

#include "cli/client/byte_text.hpp"
#include "store/error.hpp"
#include "store/maintenance/disk_use.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace postrider::app {

namespace {

std::string whole_byte_text(std::int64_t bytes) {
  return byte_text(static_cast<double>(bytes));
}

check_result check_maintenance(const store::disk_use& use) {
  std::vector<std::string> late;
  for (const auto& [of, behind] : use.tasks)
    if (behind)
      late.push_back(
          fmt::format("{} by {} h", of.task, of.lag / std::chrono::hours{1}));
  if (late.empty())
    return {"maintenance", verdict::ok, "no task is behind"};
  return {"maintenance", verdict::warn,
          fmt::format("behind: {}", fmt::join(late, ", ")),
          "a running node does these: start one, or check its janitor log "
          "entries"};
}

check_result check_disk_size(const store::disk_use& use) {
  std::vector<std::string> kinds;
  kinds.reserve(use.kinds.size());
  for (const auto& one : use.kinds)
    kinds.push_back(fmt::format("{} {}", one.kind, whole_byte_text(one.bytes)));
  return {"disk", verdict::ok,
          fmt::format("{}: {}", whole_byte_text(use.total.bytes),
                      fmt::join(kinds, ", "))};
}

check_result check_disk_growth(const store::disk_use& use) {
  const auto& total = use.total.forecast;
  const bool known = !std::isnan(total.daily_bytes);
  auto found = known ? byte_text(total.daily_bytes) + " a day"
                     : "unknown until there is more traffic";
  if (!total.levels_off())
    found += "; never levels off, since a retention is 0s";
  else if (known)
    found += "; levels off at " + byte_text(total.level_bytes);
  if (use.basis == store::forecast_basis::hours)
    found += " (a rough estimate from less than a day)";
  return {"growth", verdict::ok, found};
}

check_result check_old_data(const store::disk_use& use) {
  std::vector<std::string> found;
  found.reserve(use.expired.size() + use.holders.size());
  for (const auto& kept : use.expired)
    found.push_back(fmt::format("{} in {} expired day(s) of {} for {}",
                                whole_byte_text(kept.bytes), kept.days,
                                kept.kind, cause_of(kept)));
  for (const auto& one : use.holders)
    found.push_back(
        one.description
        + (one.slot ? " retains " + whole_byte_text(one.wal_bytes) + " of WAL"
                    : " holds back vacuum"));
  if (found.empty())
    return {"old data", verdict::ok, "nothing is kept past its retention"};
  check_result out{"old data", verdict::ok,
                   fmt::format("{}", fmt::join(found, "; "))};
  if (use.much_expired) {
    out.what = verdict::warn;
    out.hint =
        remedy_of(std::ranges::find_if(use.expired, [](const auto& kept) {
                    return kept.reason != store::keep_reason::due;
                  })->reason);
  }
  return out;
}

} // namespace

check_results check_disk(const std::string& url, const retention_rules& kept) {
  store::database where{url};
  where.standby_too = true;
  store::disk_use use;
  try {
    use = store::assess_disk(store::read_disk_facts(where), kept);
  } catch (const store::error& fault) {
    return {{"disk", verdict::warn,
             fmt::format("sizes and maintenance not checked: {}", fault.what()),
             "run postrider doctor again"}};
  }
  return {check_maintenance(use), check_disk_size(use), check_disk_growth(use),
          check_old_data(use)};
}

} // namespace postrider::app
