#include "store/maintenance/day_copy.hpp"

#include "store/catalog/catalog_impl.hpp"
#include "store/maintenance/day_table.hpp"
#include "store/pg/session_description.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::size_t events_per_copy_chunk = 1'000;
// Those of a whole day are neighbours, and mostly have no payload.
constexpr std::size_t events_per_whole_chunk = 5'000;
constexpr std::int64_t most_sealed_bytes = 1 << 30;
constexpr int most_reader_polls = 50;
constexpr int most_swaps_put_off = 5;

constexpr const char* existing_copies_sql = R"(
select to_date(right(relname, 8), 'YYYYMMDD') - date '1970-01-01' from pg_class
where relnamespace = 'postrider'::regnamespace and relkind = 'r'
  and relname ~ '^copy_of_event_[0-9]{8}$')";

// Of the listed events, the first 16 MiB that the copy lacks. The last column
// tells whether there are more.
constexpr const char* copy_chunk_sql = R"(
select array_agg(id) filter (where before < 16777216), max(before) >= 16777216
from (select id, sum(size) over (order by id) - size as before
      from (select id, octet_length(payload) as size from {} e
            where id = any($1::uuid[])
              and not exists (select from {} c where c.id = e.id)) lacking) c)";

// Those with a lock on `event` are included so that no producer has to queue
// behind a swap that cannot get its lock, as during a dump.
constexpr const char* current_readers_sql = R"(
select array(
  select l.virtualxid from pg_locks l join pg_stat_activity a using (pid)
  where l.virtualxid = l.virtualtransaction and a.datname = current_database()
    and a.usesysid is not null and pid <> pg_backend_pid()
    and (a.backend_xmin is not null
         or pid in (select pid from pg_locks
                    where relation = 'postrider.event'::regclass))))";

constexpr const char* remaining_readers_sql = R"(
select string_agg(reader, ', ') from (
  select {} as reader from pg_stat_activity
  where pid in (select pid from pg_locks
                where virtualxid = any($1::text[]) and granted)
  order by xact_start limit 3) as oldest)";

} // namespace

day_copy::day_copy(day which, std::vector<uuid> wanted)
    : date_{day_table::date_of(which)},
      table_{day_table::name_of("event", which)},
      copy_{day_table::name_of("copy_of_event", which)},
      wanted_{std::move(wanted)},
      remark_{day_table::reduced_comment} {}

day_copy::day_copy(day which) : day_copy{which, {}} {
  unlisted_ = day_table::first_id(which);
  remark_.clear();
}

std::vector<day> day_copy::existing(transaction& work) {
  std::vector<day> out;
  for (const auto& row : work.exec(existing_copies_sql))
    out.emplace_back(std::chrono::days{row[0].as<int>()});
  return out;
}

void day_copy::discard(transaction& work, day which) {
  const auto copy = day_table::name_of("copy_of_event", which);
  if (!work.exec_params1("select to_regclass($1)", copy)[0].is_null())
    work.exec0("set local lock_timeout = '100ms'; drop table if exists "
               + copy);
}

day_copy::progress day_copy::advance(session& link, const last_call& more) {
  if (identity_.empty())
    identity_ = link.run([&](transaction& work) {
      if (!day_table::is_attached(work, table_))
        return std::string{};
      work.exec(fmt::format("set local lock_timeout = '100ms'; "
                            "select postrider.begin_day_copy('{}')",
                            date_));
      const auto state = read_state(work);
      return state.substr(0, state.find(' ') + 1);
    });
  if (identity_.empty())
    return progress::lost;
  if (const auto stop = fill(link))
    return *stop;
  if (!complete_)
    if (const auto stop =
            link.run([&](transaction& work) { return seal(work); }))
      return *stop;
  if (const auto stop =
          link.run([&](transaction& work) { return await_readers(work); }))
    return *stop;
  const auto result =
      link.run([&](transaction& work) { return replace_day(work, more); });
  if (result == progress::working && ++swaps_put_off_ % most_swaps_put_off == 0)
    return progress::busy;
  return result;
}

std::string day_copy::read_state(transaction& work) const {
  return work
      .exec_params1("select postrider.day_copy_state($1::date)", date_)[0]
      .c_str();
}

/// Keeps out other nodes, and erasures, which the trigger makes wait.
day_copy::obstacle day_copy::lock(transaction& work) {
  work.exec0("set local idle_in_transaction_session_timeout = '3s'");
  if (!work.exec1("select pg_try_advisory_xact_lock(7305452006)")[0].as<bool>())
    return progress::busy;
  if (!read_state(work).starts_with(identity_))
    return progress::lost;
  // In the order in which a swap, a drop or a truncation locks them.
  work.exec0(fmt::format("set local lock_timeout = '500ms'; "
                         "lock table {} in access share mode; "
                         "lock table {} in exclusive mode",
                         table_, copy_));
  return read_state(work).starts_with(identity_) ? obstacle{} : progress::lost;
}

void day_copy::note_change(transaction& work) const {
  work.exec0(fmt::format(
      "comment on table {} is 'retention last wrote this in transaction {}'",
      copy_, work.exec1("select pg_current_xact_id()")[0].c_str()));
}

/// The trigger copies the rows that are inserted behind this.
void day_copy::list_more(transaction& work, const uuid& from) {
  walk_only(work);
  for (const auto& row : work.exec_params(
           fmt::format("select id from {} where id >= $1::uuid order by id "
                       "limit {}",
                       table_, events_per_whole_chunk),
           to_string(from)))
    wanted_.push_back(id_of(row[0]));
  if (wanted_.empty())
    unlisted_.reset();
  else
    unlisted_ = day_table::next_id(wanted_.back());
}

day_copy::obstacle day_copy::fill(session& link) {
  if (const auto from = unlisted_; from && wanted_.empty())
    link.run([&](transaction& work) { list_more(work, *from); });
  if (wanted_.empty())
    return std::nullopt;
  const auto ids = std::span{wanted_}.subspan(
      copied_,
      std::min(unlisted_ ? events_per_whole_chunk : events_per_copy_chunk,
               wanted_.size() - copied_));
  const auto stop = link.run([&](transaction& work) -> obstacle {
    if (const auto locked_out = lock(work))
      return locked_out;
    walk_only(work);
    const auto chunk = work.exec_params1(
        fmt::format(fmt::runtime(copy_chunk_sql), table_, copy_),
        day_table::id_array(ids));
    if (chunk[0].is_null())
      return std::nullopt;
    if (work.exec_params1("select postrider.is_sealed($1::regclass)", copy_)[0]
            .as<bool>()) {
      work.exec0("drop table " + copy_);
      return progress::lost;
    }
    work.exec_params0(
        fmt::format(
            "insert into {} select * from {} where id = any($1::uuid[])", copy_,
            table_),
        std::string{chunk[0].c_str()});
    note_change(work);
    return chunk[1].as<bool>() ? progress::working : obstacle{};
  });
  if (stop)
    return stop;
  copied_ += ids.size();
  if (copied_ < wanted_.size())
    return progress::working;
  wanted_ = std::vector<uuid>{};
  copied_ = 0;
  return unlisted_ ? progress::working : obstacle{};
}

/// Makes an unlogged copy durable, which rewrites it in one statement.
day_copy::obstacle day_copy::seal(transaction& work) {
  if (const auto locked_out = lock(work))
    return locked_out;
  const auto unlogged =
      work.exec_params("select pg_total_relation_size(oid) from pg_class "
                       "where oid = $1::regclass and relpersistence = 'u'",
                       copy_);
  if (unlogged.empty())
    return std::nullopt;
  if (unlogged[0][0].as<std::int64_t>() > most_sealed_bytes)
    return progress::too_large;
  work.exec0(fmt::format("alter table {} set logged", copy_));
  note_change(work);
  return std::nullopt;
}

day_copy::obstacle day_copy::await_readers(transaction& work) {
  if (!complete_) {
    auto state = read_state(work);
    if (!state.starts_with(identity_))
      return progress::lost;
    complete_ = {std::move(state), work.exec1(current_readers_sql)[0].c_str()};
  }
  blockers_ = work.exec_params1(fmt::format(fmt::runtime(remaining_readers_sql),
                                            session_description),
                                complete_->transactions)[0]
                  .c_str();
  if (blockers_.empty()) {
    polls_ = 0;
    return std::nullopt;
  }
  return ++polls_ % most_reader_polls == 0 ? progress::blocked
                                           : progress::working;
}

day_copy::progress day_copy::replace_day(transaction& work,
                                         const last_call& more) {
  if (!day_table::take_turn(work))
    return progress::working;
  // Whatever fails from here on, the next try waits for the readers of then.
  const auto state = std::exchange(complete_, std::nullopt)->state;
  if (read_state(work) != state)
    return progress::working;
  // An event that is gone already cannot be kept.
  wanted_ = more(
      work, fmt::format("case when exists (select from {} c where c.id = "
                        "d.event offset 0) then false else exists (select from "
                        "{} e where e.id = d.event offset 0) end",
                        copy_, table_));
  if (!wanted_.empty())
    return progress::working;
  // Producers wait for this. Committing in the same message releases them even
  // if this node stalls. A day that is needed cannot be detached instead, so it
  // waits longer for its lock than a drop does.
  work.exec(fmt::format(
      "set local lock_timeout = 500; set local statement_timeout = 700; "
      "select postrider.swap_day_copy('{}', {}, {}); commit; begin",
      date_, work.quote(state), work.quote(remark_)));
  return work.exec_params("select where to_regclass($1)::oid = "
                          "split_part($2, '/', 1)::oid",
                          table_, state)
                 .empty()
             ? progress::working
             : progress::swapped;
}

} // namespace postrider::store
