#include "store/maintenance/day_shrinker.hpp"

#include "store/error.hpp"
#include "store/maintenance/day_compactor.hpp"
#include "store/maintenance/day_table.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::int64_t small_day_bytes = 16 << 20;
// Citus rewrites a day while producers wait.
constexpr std::size_t most_events_on_citus = 10'000;
constexpr std::int64_t most_bytes_on_citus = 16 << 20;

// A publication that names the day would lose it in a swap.
constexpr const char* day_facts_sql = R"(
select /*plain*/ pg_table_size(oid) /*end*/
       /*citus: citus_table_size(oid::regclass) */ as bytes,
       reltuples::int8 as estimate,
       obj_description(oid, 'pg_class') is not distinct from $2 as reduced,
       exists (select from pg_publication_rel where prrelid = c.oid)
         as published
from pg_class c where oid = to_regclass($1))";

struct day_facts {
  std::int64_t events =
      0; ///< exact up to twice the needed ones, if those are few
  bool small = false;
  bool reduced = false;
  bool published = false;
  bool distributed = false;
  bool other_copy = false; ///< another day is being copied
};

std::optional<day_facts> read_day_facts(transaction& work, day which,
                                        std::int64_t needed) {
  const auto table = day_table::name_of("event", which);
  const auto rows = work.exec_params(day_facts_sql, table,
                                     std::string{day_table::reduced_comment});
  if (rows.empty())
    return std::nullopt;
  const auto copies = day_copy::existing(work);
  day_facts out{.events = rows[0]["estimate"].as<std::int64_t>(),
                .small = rows[0]["bytes"].as<std::int64_t>() <= small_day_bytes,
                .reduced = rows[0]["reduced"].as<bool>(),
                .published = rows[0]["published"].as<bool>(),
                .distributed = work.distributed(),
                .other_copy =
                    !copies.empty() && std::ranges::count(copies, which) == 0};
  if (needed <= 100'000 || out.events <= 0)
    out.events =
        work.exec1(fmt::format("select count(*) from (select 1 from {} "
                               "limit {}) as stored",
                               table, 2 * needed))[0]
            .as<std::int64_t>();
  return out;
}

std::string mark_reduced_sql(day which) {
  return fmt::format("comment on table {} is '{}'",
                     day_table::name_of("event", which),
                     day_table::reduced_comment);
}

} // namespace

void day_shrinker::begin_round(const std::vector<day>& expired) {
  const auto is_stray = [&](day which) {
    return std::ranges::count(expired, which) == 0;
  };
  std::erase_if(plans_, [&](const auto& one) { return is_stray(one.first); });
  horizon_ = expired.empty() ? uuid{}
                             : day_table::first_id(std::ranges::max(expired)
                                                   + std::chrono::days{1});
  restart_queue();
  working_ = false;
  for (const auto which : link_.run(day_copy::existing))
    if (is_stray(which)
        && std::ranges::count(link_.run(day_compactor::worthwhile), which) == 0)
      discard_copy(which);
}

void day_shrinker::restart_queue() {
  queue_.scheduled.restart(horizon_);
  queue_.open.restart(horizon_);
}

void day_shrinker::discard_copy(day which) {
  try {
    link_.run([&](transaction& work) { day_copy::discard(work, which); });
  } catch (const error& fault) {
    // A dump has it; the next round tries again.
    if (fault.what_class() != error_class::timeout)
      throw;
  }
}

day_shrinker::outcome day_shrinker::step(day which,
                                         std::optional<day> letters_from) {
  const bool resumed = std::exchange(working_, false) && last_day_ == which;
  if (!resumed && last_day_ >= which)
    restart_queue();
  last_day_ = which;
  blockers_.clear();
  try {
    const auto result = try_step(which, letters_from, resumed);
    working_ = result == outcome::working;
    return result;
  } catch (const error& fault) {
    const auto it = plans_.find(which);
    const bool copying = it != plans_.end() && it->second.copy;
    // A survey that times out is a failure, not a wait for somebody.
    if (fault.what_class() == error_class::timeout
        && (copying || fault.sqlstate() == "55P03"))
      return outcome::blocked;
    // Another node has dropped the day, or has swapped or dropped its copy.
    if (fault.sqlstate() == "42P01" && it != plans_.end()
        && it->second.surveyed) {
      it->second.start_over();
      return outcome::busy;
    }
    plans_.erase(which);
    // Producers need the space if the disk is full.
    if (copying
        && (fault.what_kind() != error::kind::transient
            || fault.sqlstate() == "53100"))
      discard_copy(which);
    throw;
  }
}

day_shrinker::outcome day_shrinker::try_step(day which,
                                             std::optional<day> letters_from,
                                             bool resumed) {
  const plan fresh{day_needs{which, letters_from}};
  auto& it = plans_.try_emplace(which, fresh).first->second;
  const auto persists = [&](transaction& work) {
    return it.needs.persists(work, queue_);
  };
  if (it.needs.letters_from() != letters_from
      || !(resumed
           || ((it.copy || it.rounds_of_rest-- > 0) && link_.run(persists))))
    it = fresh;
  if (!it.surveyed) {
    if (!link_.run(
            [&](transaction& work) { return it.needs.survey(work, queue_); }))
      return outcome::working;
    it.surveyed = true;
    it.settled = decide(which, it);
    if (it.settled == outcome::whole || it.settled == outcome::reduced)
      it.rounds_of_rest =
          std::min<std::int64_t>(it.needs.effort() / 10'000, 24);
    if (!it.copy)
      discard_copy(which);
  }
  return it.copy ? continue_copy(which, it) : it.settled;
}

/// Sets `it.copy` if the day is to be copied.
day_shrinker::outcome day_shrinker::decide(day which, plan& it) {
  auto events = it.needs.take_events();
  if (it.needs.need() == day_need::none)
    return outcome::unneeded;
  if (!events)
    return outcome::whole;
  const auto needed = std::ssize(*events);
  const auto facts = link_.run(
      [&](transaction& work) { return read_day_facts(work, which, needed); });
  if (!facts)
    return outcome::busy;
  const auto unchanged = facts->reduced ? outcome::reduced : outcome::whole;
  if (facts->events <= needed) {
    if (!facts->reduced)
      link_.execute("set local lock_timeout = '100ms'; "
                    + mark_reduced_sql(which));
    return outcome::reduced;
  }
  if (facts->events < 2 * needed && (facts->reduced || !facts->small))
    return unchanged;
  if (facts->distributed) {
    const auto result = shrink_on_citus(which, it, *events);
    return result == outcome::whole ? unchanged : result;
  }
  if (!facts->published && !facts->other_copy)
    it.copy.emplace(which, std::move(*events));
  return unchanged;
}

day_shrinker::outcome day_shrinker::continue_copy(day which, plan& it) {
  using progress = day_copy::progress;
  const auto made = it.copy->advance(
      link_, [&](transaction& work, const std::string& uncopied) {
        return it.needs.overlooked(work, uncopied, 100'000);
      });
  switch (made) {
  case progress::working:
    return outcome::working;
  case progress::busy:
    return outcome::busy;
  case progress::blocked:
    blockers_ = it.copy->blockers();
    return outcome::blocked;
  case progress::lost:
    it.start_over();
    return outcome::busy;
  case progress::too_large:
    it.rounds_of_rest = 24;
    discard_copy(which);
    break;
  case progress::swapped:
    it.settled = outcome::reduced;
    break;
  }
  it.copy.reset();
  return it.settled;
}

day_shrinker::outcome
day_shrinker::shrink_on_citus(day which, const plan& it,
                              const std::vector<uuid>& events) {
  if (events.size() > most_events_on_citus)
    return outcome::whole;
  const auto table = day_table::name_of("event", which);
  const auto ids = day_table::id_array(events);
  try {
    return link_.run([&](transaction& work) {
      const auto kept = work.quote(ids) + "::uuid[]";
      if (work.exec1(fmt::format("select coalesce(sum(octet_length(payload)), "
                                 "0) from {} where id = any({})",
                                 table, kept))[0]
              .as<std::int64_t>()
          > most_bytes_on_citus)
        return outcome::whole;
      work.exec0("commit; begin");
      if (!day_table::take_turn(work))
        return outcome::busy;
      day_table::lock_parent_on_citus(work, "postrider.event");
      work.exec0("set local statement_timeout = 700");
      if (!it.needs.overlooked(work, "d.event <> all(" + kept + ")", 1).empty())
        return outcome::busy;
      // As for a drop, the commit is in the same message.
      work.exec(fmt::format(
          "select postrider.shrink_day('{}', {}); {}; commit; begin",
          day_table::date_of(which), kept, mark_reduced_sql(which)));
      return outcome::reduced;
    });
  } catch (const error& fault) {
    if (fault.what_class() != error_class::timeout)
      throw;
    return outcome::blocked;
  }
}

} // namespace postrider::store
