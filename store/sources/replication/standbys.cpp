#include "store/sources/replication/standbys.hpp"

#include "store/sources/replication/replication_setup.hpp"

#include <fmt/format.h>

namespace postrider::store {

namespace {

// The server has validated the setting: a list of plain or quoted names, which
// may be in parentheses after `[FIRST | ANY] count`. It ignores case even in
// quotes, and a quoted asterisk also matches every name.
constexpr std::string_view matching_standby_sql = R"sql(
select setting from current_setting('synchronous_standby_names') as setting,
  regexp_matches(regexp_replace(setting, '^[^"(]*[(]', ''),
                 '"((?:[^"]|"")*)"|([^[:space:],)"]+)', 'g') as name
where lower(coalesce(replace(name[1], '""', '"'), name[2]) collate "C")
      in ('*', lower({} collate "C")))sql";

constexpr const char* absent_standby_slots_sql = R"sql(
select string_agg(name[1], ', ')
from regexp_matches(lower(current_setting('synchronized_standby_slots', true)),
                    '[a-z0-9_]+', 'g') as name
where not exists (select from pg_replication_slots
                  where slot_name = name[1] and active))sql";

} // namespace

std::string synchronous_standby_problem(outbox_database& database,
                                        const postgresql_client& stream,
                                        const source_settings& source) {
  const char* reported = PQparameterStatus(stream.handle(), "application_name");
  const std::string name = reported == nullptr ? "" : reported;
  const auto matches = database.select_all(
      fmt::format(matching_standby_sql, database.text_literal(name)));
  if (matches.empty())
    return "";
  auto out = fmt::format(
      "synchronous_standby_names = '{:.400}' matches this source's connection "
      "\"{}\", which would confirm commits that no standby has; list only real "
      "standbys by name, or poll the table",
      matches[0][0], name);
  for (const auto& slot_name : {source.slot, copy_slot_name(source)})
    if (const auto slot = find_slot(database, slot_name))
      out += fmt::format("; meanwhile slot \"{}\" retains {} MiB of WAL",
                         slot_name, (slot->retained_bytes >> 20) + 1);
  return out;
}

bool has_synchronous_standbys(outbox_database& database) {
  return !database.select_all("show synchronous_standby_names")
              .at(0)[0]
              .empty();
}

std::string absent_standby_slots(outbox_database& database) {
  return database.select_all(absent_standby_slots_sql).at(0)[0];
}

} // namespace postrider::store
