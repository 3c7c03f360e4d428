#include "store/maintenance/retention.hpp"

#include "core/failpoint.hpp"
#include "store/catalog/retention_lock.hpp"
#include "store/error.hpp"
#include "store/maintenance/day_shrinker.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/maintenance/partition_detacher.hpp"
#include "store/pg/session.hpp"
#include "store/pg/session_description.hpp"

#include <fmt/core.h>

#include <functional>
#include <string>
#include <utility>

namespace postrider::store {

namespace {

using day_table::is_attached;
using std::chrono::milliseconds;

/// The fault tests age everything by this: a day is long.
const char* clocked(const char* sql) {
  POSTRIDER_IF_FAILS(
      "retention.later",
      return failpoint::altered(sql, "now()", "(now() + interval '400 days')"));
  return sql;
}

// Tells the tables that we detached from those an operator detached to keep.
constexpr const char* expired_comment =
    "expired: postrider will drop this table";

constexpr const char* look_sql = R"(
select c.relname like 'event%' as event,
       to_date(right(c.relname, 8), 'YYYYMMDD') - date '1970-01-01' as day,
       floor(extract(epoch from now()) * 1000)::int8 as now,
       bool_or(i.inhdetachpending is not false) as detached
from pg_class c
left join pg_inherits i on i.inhrelid = c.oid
where c.relnamespace = 'postrider'::regnamespace and c.relkind = 'r'
  and c.relname ~ '^(event|attempt|success)_[0-9]{8}$'
  and (not i.inhdetachpending or obj_description(c.oid, 'pg_class') = $1)
group by 1, 2)";

constexpr const char* lock_holders_sql = R"(
select coalesce(string_agg(holder, ', '), 'other transactions') from (
  select {} as holder from pg_stat_activity
  where datname = current_database()
    and pid in (select pid from pg_locks
                where granted and relation in (to_regclass($1), to_regclass($2)))
  order by xact_start, age(backend_xmin) desc nulls last limit 3) as oldest)";

/// False if it is gone, or if an operator has detached it to keep it.
bool is_ours(transaction& work, const std::string& table) {
  return work
      .exec_params1("select exists (select from pg_inherits where inhrelid = "
                    "to_regclass($1) and not inhdetachpending) or "
                    "obj_description(to_regclass($1), 'pg_class') = $2 is true",
                    table, std::string{expired_comment})[0]
      .as<bool>();
}

/// A table can have only one pending detach.
bool is_detaching(transaction& work, const std::string& parent) {
  return !work.exec_params("select from pg_inherits where inhparent = "
                           "$1::regclass and inhdetachpending",
                           parent)
              .empty();
}

} // namespace

class retention::impl {
public:
  explicit impl(database where)
      : where_{std::move(where)},
        link_{where_, "postrider retention"},
        detacher_{where_} {}

  /// Whether an attached day must stay; called under the retention lock.
  using need_check = std::function<bool(transaction&)>;

  answer drop(const char* name, day which, const need_check& needed) {
    const auto parent = fmt::format("postrider.{}", name);
    const auto table = day_table::name_of(name, which);
    const bool detacher_busy = detacher_.running();
    blockers.clear();
    bool our_turn = false;
    const auto result = alone([&](transaction& work) {
      our_turn = true;
      if (!is_ours(work, table))
        return answer::gone;
      day_table::lock_parent_on_citus(work, parent);
      if (is_attached(work, table) && needed(work))
        return answer::needed;
      POSTRIDER_FAILPOINT("retention.before_drop");
      // Producers wait for this. Committing in the same message releases them
      // even if this node stalls.
      work.exec0(fmt::format(
          "set local statement_timeout = 700; drop table {}; commit; begin",
          table));
      return answer::gone;
    });
    if (result != answer::busy || !our_turn)
      return result;
    blockers = lock_holders(parent, table);
    begin_detach(parent, table, needed);
    if (!detacher_busy)
      detacher_.start(link_, parent, table);
    return answer::busy;
  }

  session& link() { return link_; }
  day_shrinker& shrinker() { return shrinker_; }

  /// Runs `job` as the only one, unless somebody holds what it wants.
  template <class Job>
  answer alone(Job job) {
    try {
      return link_.run([&](transaction& work) {
        return day_table::take_turn(work) ? job(work) : answer::busy;
      });
    } catch (const error& fault) {
      if (fault.what_class() == error_class::timeout)
        return answer::busy;
      throw;
    }
  }

  answer drop_events(day which, std::optional<day> letters_from) {
    const auto table = day_table::name_of("event", which);
    const auto never = [](transaction&) { return false; };
    POSTRIDER_IF_FAILS("defect.cleaner_by_age",
                       return drop("event", which, never));
    kept = {};
    blockers.clear();
    if (!link_.run([&](transaction& work) { return is_attached(work, table); }))
      // If an operator attaches it again meanwhile, it needs a survey.
      return drop("event", which, std::not_fn(never));
    using outcome = day_shrinker::outcome;
    const auto made = shrinker_.step(which, letters_from);
    if (made == outcome::working)
      return answer::working;
    if (made == outcome::blocked)
      blockers = shrinker_.blockers().empty()
                     ? lock_holders("postrider.event", table)
                     : shrinker_.blockers();
    const auto& needs = shrinker_.needs(which);
    kept = {needs.need(), needs.cancelled_for(), made == outcome::reduced};
    if (made == outcome::blocked || made == outcome::busy)
      return answer::busy;
    if (made != outcome::unneeded)
      return answer::needed;
    return drop("event", which, [&](transaction& work) {
      // Whoever has written an event of that day has committed, and with it its
      // deliveries. Nobody puts a dead letter back: that takes the lock that is
      // held here.
      work.exec0(fmt::format("lock table {} in share mode", table));
      return !needs.overlooked(work, "true", 1).empty();
    });
  }

  kept_day kept;
  std::string blockers;

private:
  std::string lock_holders(const std::string& parent,
                           const std::string& table) {
    return link_.run([&](transaction& work) {
      const auto sql =
          fmt::format(fmt::runtime(lock_holders_sql), session_description);
      return work.exec_params1(sql, parent, table)[0].as<std::string>();
    });
  }

  /// A drop needs a moment when nobody uses the parent, which overlapping
  /// readers never leave. A concurrent detach does not: it marks the partition,
  /// commits and waits for them. Timing out there leaves the detach pending.
  void begin_detach(const std::string& parent, const std::string& table,
                    const need_check& needed) {
    auto impatient = where_;
    impatient.lock_timeout = milliseconds{100};
    // A failure closes this connection, which releases its lock.
    session own{std::move(impatient), "postrider retention"};
    own.keep_connection(true);
    try {
      const bool marked = own.run([&](transaction& work) {
        // Citus cannot detach concurrently; the drop is tried again later.
        if (work.distributed()
            || !work.exec1(try_retention_session_lock)[0].as<bool>()
            || !is_attached(work, table) || is_detaching(work, parent)
            || needed(work))
          return false;
        work.exec0(
            fmt::format("comment on table {} is '{}'", table, expired_comment));
        return true;
      });
      if (marked)
        own.execute(fmt::format(
            "alter table {} detach partition {} concurrently", parent, table));
    } catch (const error& fault) {
      if (fault.what_class() != error_class::timeout)
        throw;
    }
    own.execute(release_retention_session_lock);
  }

  database where_;
  session link_;
  partition_detacher detacher_;
  day_shrinker shrinker_{link_};
};

retention::retention(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}
retention::~retention() = default;

const retention::kept_day& retention::kept() const {
  return impl_->kept;
}

const std::string& retention::blockers() const {
  return impl_->blockers;
}

retention::stock retention::look() {
  return impl_->link().run([](transaction& work) {
    stock out;
    for (const auto& row :
         work.exec_params(clocked(look_sql), std::string{expired_comment})) {
      const bool detached = row["detached"].as<bool>();
      auto& events = detached ? out.detached_events : out.events;
      auto& attempts = detached ? out.detached_attempts : out.attempts;
      (row["event"].as<bool>() ? events : attempts)
          .push_back(day{std::chrono::days{row["day"].as<int>()}});
      out.now = std::chrono::sys_time<milliseconds>{
          milliseconds{row["now"].as<std::int64_t>()}};
    }
    return out;
  });
}

void retention::begin_round(const std::vector<day>& expired_events) {
  impl_->shrinker().begin_round(expired_events);
}

retention::answer retention::drop_events(day which,
                                         std::optional<day> letters_from) {
  const auto result = impl_->drop_events(which, letters_from);
  // It has become needed since its survey, so another is due.
  return result == answer::needed && impl_->kept.need == day_need::none
             ? answer::busy
             : result;
}

retention::answer retention::drop_attempts(day which) {
  const auto never = [](transaction&) { return false; };
  // Packs first: unpacking one needs its day of attempts.
  const auto packs = impl_->drop("success", which, never);
  return packs == answer::gone ? impl_->drop("attempt", which, never) : packs;
}

session& retention::link() {
  return impl_->link();
}

} // namespace postrider::store
