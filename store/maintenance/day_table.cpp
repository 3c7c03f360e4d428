#include "store/maintenance/day_table.hpp"

#include "store/catalog/retention_lock.hpp"

#include <fmt/core.h>

namespace postrider::store::day_table {

std::string date_of(day which) {
  const std::chrono::year_month_day date{which};
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

std::string name_of(const char* parent, day which) {
  auto date = date_of(which);
  std::erase(date, '-');
  return fmt::format("postrider.{}_{}", parent, date);
}

uuid first_id(std::chrono::sys_time<std::chrono::milliseconds> from) {
  const auto ms = from.time_since_epoch().count();
  uuid out;
  for (std::size_t i = 0; i < 6; ++i)
    out.bytes[i] = static_cast<std::uint8_t>(ms >> (40 - 8 * i));
  return out;
}

uuid next_id(uuid id) {
  for (auto at = id.bytes.size(); at > 0; --at)
    if (++id.bytes[at - 1] != 0)
      break;
  return id;
}

std::string id_array(std::span<const uuid> ids) {
  std::string out = "{";
  for (const auto& id : ids)
    out.append(out.size() == 1 ? "" : ",").append(to_string(id));
  return out + "}";
}

bool is_attached(transaction& work, const std::string& table) {
  return !work.exec_params("select from pg_inherits where inhrelid = "
                           "to_regclass($1) and not inhdetachpending",
                           table)
              .empty();
}

void lock_parent_on_citus(transaction& work, const std::string& parent) {
  if (!work.distributed())
    return;
  // Or a drop would also lock `coordinator`, which producers write first.
  work.exec0("set local citus.enable_local_reference_table_foreign_keys = off");
  // The lock timeout does not reach the workers.
  work.exec0(fmt::format(
      "set local statement_timeout = 700; lock table only {}; "
      "set local statement_timeout = {}",
      parent, work.quote(work.exec1("show statement_timeout")[0].c_str())));
}

bool take_turn(transaction& work) {
  work.exec0("set local lock_timeout = '100ms'");
  return work.exec1(try_retention_lock)[0].as<bool>();
}

} // namespace postrider::store::day_table
