#include "store/maintenance/retention.hpp"

#include "core/failpoint.hpp"
#include "store/catalog/kept_answer.hpp"
#include "store/catalog/retention_lock.hpp"
#include "store/error.hpp"
#include "store/maintenance/partition_detacher.hpp"
#include "store/pg/session.hpp"
#include "store/pg/session_description.hpp"

#include <fmt/core.h>

#include <functional>
#include <string>
#include <utility>

namespace postrider::store {

namespace {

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

// Reads the queue once: its rows are narrow, and it has no index that would
// cost each publish something for the sake of this.
constexpr const char* open_sql = R"(
select exists (select 1 from postrider.delivery d
               where d.event >= postrider.uuid_at($1::date::timestamp at time zone 'UTC')
                 and d.event < postrider.uuid_at(($1::date + 1)::timestamp at time zone 'UTC')))";

constexpr const char* scheduled_need_sql = R"(
select exists (select from postrider.scheduled_delivery d
               where d.event >= postrider.uuid_at($1::date::timestamp at time zone 'UTC')
                 and d.event < postrider.uuid_at(($1::date + 1)::timestamp at time zone 'UTC')))";

// The events of a day that have scheduled deliveries. No row if they are too
// many to copy while the table is locked, or if the day has no others.
constexpr const char* scheduled_events_sql = R"(
with span as (
  select postrider.uuid_at($1::date::timestamp at time zone 'UTC') as first,
         postrider.uuid_at(($1::date + 1)::timestamp at time zone 'UTC') as stop
), kept as materialized (
  select distinct d.event from postrider.scheduled_delivery d
  where d.event >= (select first from span) and d.event < (select stop from span)
  limit 10001)
select array(table kept)
where (select count(*) from kept) <= 10000
  and (select sum(v.size) from kept k, postrider.event_summary(k.event) v)
      <= 16777216
  and exists (select 1 from postrider.event v
              where v.id >= (select first from span)
                and v.id < (select stop from span)
                and v.id not in (table kept)))";

// By the index of what was not delivered. One that was retried and ended again
// later is judged by that end, and one that was replayed by the new delivery.
constexpr const char* letters_sql = R"(
select exists (
  select 1 from postrider.attempt a
  where a.final and a.outcome <> 'succeeded'
    and a.at >= coalesce($2::date::timestamp at time zone 'UTC', '-infinity')
    and a.event >= postrider.uuid_at($1::date::timestamp at time zone 'UTC')
    and a.event < postrider.uuid_at(($1::date + 1)::timestamp at time zone 'UTC')
    and not exists (select from postrider.attempt l
                    where l.delivery = a.delivery and l.final
                      /*citus: and l.partition = a.partition */
                      and l.number > a.number)
    and not exists (select from postrider.replayed r
                    where r.event = a.event and r.endpoint = a.endpoint
                      and r.delivery > a.delivery)))";

// Those that are locked belong to a repeat that is under way.
constexpr const char* keys_sql = R"(
delete from postrider.event_key
/*plain*/ where ctid = any(array(select ctid /*end*/
/*citus: where created_at < now() - $1::int8 * interval '1 ms'
           and (tenant, key) in ((select tenant, key */
  from postrider.event_key
  where created_at < now() - $1::int8 * interval '1 ms'
  order by created_at limit $2::int4
  /*plain*/ for update skip locked /*end*/)))";

constexpr const char* answers_sql = R"(
delete from postrider.kept_answer
where ctid = any(array(
  select ctid from postrider.kept_answer
  where began_at < now() - $1::int8 * interval '1 s'
  order by began_at limit $2::int4 for update skip locked)))";
constexpr const char* portal_links_sql = R"(
delete from postrider.portal_link
where id = any(array(
  select id from postrider.portal_link where expires_at <= now()
  order by expires_at limit $1::int4 for update skip locked)))";
constexpr const char* entries_sql = R"(
delete from postrider.audit_log
where id = any(array(
  select id from postrider.audit_log
  where at < now() - $1::int8 * interval '1 ms'
  order by at, id limit $2::int4)))";

std::string date_text(day which) {
  const std::chrono::year_month_day date{which};
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

/// False if it is gone, or if an operator has detached it to keep it.
bool is_ours(transaction& work, const std::string& table) {
  return work
      .exec_params1("select exists (select from pg_inherits where inhrelid = "
                    "to_regclass($1) and not inhdetachpending) or "
                    "obj_description(to_regclass($1), 'pg_class') = $2 is true",
                    table, std::string{expired_comment})[0]
      .as<bool>();
}

bool is_attached(transaction& work, const std::string& table) {
  return !work.exec_params("select from pg_inherits where inhrelid = "
                           "to_regclass($1) and not inhdetachpending",
                           table)
              .empty();
}

/// A table can have only one pending detach.
bool is_detaching(transaction& work, const std::string& parent) {
  return !work.exec_params("select from pg_inherits where inhparent = "
                           "$1::regclass and inhdetachpending",
                           parent)
              .empty();
}

/// On Citus, a statement locks the parent and then every day. Locking a day
/// first would deadlock with it, and Citus would cancel the producer.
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

std::string table_of(const char* parent, day which) {
  auto date = date_text(which);
  std::erase(date, '-');
  return fmt::format("postrider.{}_{}", parent, date);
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
    const auto table = table_of(name, which);
    const bool detacher_busy = detacher_.running();
    blockers.clear();
    bool our_turn = false;
    const auto result = alone([&](transaction& work) {
      our_turn = true;
      if (!is_ours(work, table))
        return answer::gone;
      lock_parent_on_citus(work, parent);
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
    blockers = link_.run([&](transaction& work) {
      const auto sql =
          fmt::format(fmt::runtime(lock_holders_sql), session_description);
      return work.exec_params1(sql, parent, table)[0].as<std::string>();
    });
    begin_detach(parent, table, needed);
    if (!detacher_busy)
      detacher_.start(link_, parent, table);
    return answer::busy;
  }

  session& link() { return link_; }

  /// Runs `job` as the only one, unless somebody holds what it wants.
  template <class Job>
  answer alone(Job job) {
    try {
      return link_.run([&](transaction& work) {
        work.exec0("set local lock_timeout = '100ms'");
        return work.exec1(try_retention_lock)[0].as<bool>() ? job(work)
                                                            : answer::busy;
      });
    } catch (const error& fault) {
      if (fault.what_class() == error_class::timeout)
        return answer::busy;
      throw;
    }
  }

  /// How many rows a statement has deleted; nothing when another is at it.
  template <class Statement>
  std::optional<std::int64_t> remove(Statement statement) {
    std::int64_t removed = 0;
    const auto how = alone([&](transaction& work) {
      removed = statement(work).affected_rows();
      return answer::gone;
    });
    return how == answer::gone ? std::optional{removed} : std::nullopt;
  }

  day_need need_of(transaction& work, day which, std::optional<day> from) {
    POSTRIDER_IF_FAILS("defect.cleaner_by_age", return day_need::none);
    const auto date = date_text(which);
    // In the order in which a delivery moves on, so that none is missed.
    const bool scheduled =
        work.exec_params1(scheduled_need_sql, date)[0].as<bool>();
    if (work.exec_params1(open_sql, date)[0].as<bool>())
      return day_need::open;
    // Attempts are many, and those that are looked for have an index.
    work.exec0("set local enable_seqscan = off");
    std::optional<std::string> since;
    if (from)
      since = date_text(*from);
    if (work.exec_params1(letters_sql, date, since)[0].as<bool>())
      return day_need::dead_letters;
    return scheduled ? day_need::scheduled : day_need::none;
  }

  /// Removes the other events of a day that only scheduled deliveries need.
  /// Those are listed before the need is checked again, so that a delivery
  /// which is released in between keeps its event.
  void shrink(day which, std::optional<day> letters_from) {
    const auto date = date_text(which);
    const auto kept = link_.run([&](transaction& work) {
      return work.exec_params(scheduled_events_sql, date);
    });
    if (kept.empty())
      return;
    alone([&](transaction& work) {
      if (need_of(work, which, letters_from) != day_need::scheduled)
        return answer::needed;
      lock_parent_on_citus(work, "postrider.event");
      // As for a drop, the commit is in the same message.
      work.exec(fmt::format("set local statement_timeout = 700; "
                            "select postrider.shrink_day({}, {}); "
                            "commit; begin",
                            work.quote(date), work.quote(kept[0][0].c_str())));
      return answer::needed;
    });
  }

  day_need need = day_need::none;
  std::string blockers;

private:
  /// A drop needs a moment when nobody uses the parent, which overlapping
  /// readers never leave. A concurrent detach does not: it marks the partition,
  /// commits and waits for them. Timing out there leaves the detach pending.
  void begin_detach(const std::string& parent, const std::string& table,
                    const need_check& needed) {
    auto impatient = where_;
    impatient.lock_timeout = milliseconds{100};
    // A failure closes this connection, which releases its lock.
    session own{std::move(impatient), "postrider retention"};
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
};

retention::retention(database where)
    : impl_{std::make_unique<impl>(std::move(where))} {}
retention::~retention() = default;

day_need retention::need() const {
  return impl_->need;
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

retention::answer retention::drop_events(day which,
                                         std::optional<day> letters_from) {
  const auto table = table_of("event", which);
  // A look without any lock first: most days that are kept are kept for long.
  impl_->need = impl_->link().run([&](transaction& work) {
    return is_attached(work, table) ? impl_->need_of(work, which, letters_from)
                                    : day_need::none;
  });
  if (impl_->need == day_need::scheduled)
    impl_->shrink(which, letters_from);
  if (impl_->need != day_need::none)
    return answer::needed;
  return impl_->drop("event", which, [&](transaction& work) {
    // Whoever has written an event of that day has committed, and with it its
    // deliveries. Nobody puts a dead letter back: that takes the lock that is
    // held here.
    work.exec0(fmt::format("lock table {} in share mode", table));
    impl_->need = impl_->need_of(work, which, letters_from);
    return impl_->need != day_need::none;
  });
}

retention::answer retention::drop_attempts(day which) {
  const auto never = [](transaction&) { return false; };
  // Packs first: unpacking one needs its day of attempts.
  const auto packs = impl_->drop("success", which, never);
  return packs == answer::gone ? impl_->drop("attempt", which, never) : packs;
}

std::optional<std::int64_t> retention::drop_keys(milliseconds age, int limit) {
  return impl_->remove([&](transaction& work) {
    return work.exec_params0(clocked(keys_sql), age.count(), limit);
  });
}

std::optional<std::int64_t> retention::drop_entries(milliseconds age,
                                                    int limit) {
  return impl_->remove([&](transaction& work) {
    return work.exec_params0(clocked(entries_sql), age.count(), limit);
  });
}

std::optional<std::int64_t> retention::drop_portal_links(int limit) {
  return impl_->remove([&](transaction& work) {
    return work.exec_params0(clocked(portal_links_sql), limit);
  });
}

std::optional<std::int64_t> retention::drop_answers(int limit) {
  const std::chrono::seconds age = kept_answer::lifetime;
  return impl_->remove([&](transaction& work) {
    return work.exec_params0(clocked(answers_sql), age.count(), limit);
  });
}

} // namespace postrider::store
