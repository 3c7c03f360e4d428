#include "store/maintenance/kept_days.hpp"

#include "store/error.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/pg/session.hpp"

#include <string>

namespace postrider::store {

namespace {

constexpr const char* keep_day_sql = R"(
insert into postrider.kept_day as k values ($1, $2, $3, $4)
on conflict (parent, day) do update set reason = $3, detail = $4
where k.reason <> $3 or k.detail <> $4)";

constexpr const char* forget_day_sql =
    "delete from postrider.kept_day where parent = $1 and day = $2";

keep_reason reason_for_need(const retention::kept_day& kept) {
  if (kept.need == day_need::open)
    return keep_reason::pending;
  if (kept.need == day_need::scheduled)
    return keep_reason::scheduled;
  return kept.cancelled_for ? keep_reason::cancelled
                            : keep_reason::dead_letters;
}

} // namespace

void note_day(retention& from, bool events, day which, retention::answer how) {
  using answer = retention::answer;
  const bool blocked = how == answer::busy && !from.blockers().empty();
  if (how != answer::gone && how != answer::needed && !blocked)
    return;
  const std::string parent = events ? "event" : "attempt";
  const auto date = day_table::date_of(which);
  try {
    from.link().run([&](transaction& work) {
      const auto keep = [&](keep_reason reason, const std::string& detail) {
        work.exec_params0(keep_day_sql, parent, date,
                          std::string{to_string(reason)}, detail);
      };
      if (how == answer::gone)
        work.exec_params0(forget_day_sql, parent, date);
      else if (blocked)
        keep(keep_reason::blocked, from.blockers());
      else
        keep(reason_for_need(from.kept()),
             from.kept().cancelled_for.value_or(""));
    });
  } catch (const error& fault) {
    // Retention must go on, since it makes room.
    if (!fault.is_out_of_resources())
      throw;
  }
}

} // namespace postrider::store
