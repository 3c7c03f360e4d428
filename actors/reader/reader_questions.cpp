#include "actors/reader/reader_state.hpp"
#include "core/failpoint.hpp"
#include "core/ordering/withdrawal.hpp"
#include "core/public_id.hpp"

namespace postrider::actors {

using namespace std::chrono;

constexpr std::size_t many_lagging = 256;
/// Empty partitions that an idle reader's sweep passes at once.
constexpr std::ptrdiff_t most_skipped_partitions = 15;

void reader_state::go_on() {
  if (busy || partitions.empty())
    return end_rest();
  round_began = now();
  if (now() >= doubt_at)
    doubt();
  if (now() >= refresh_at)
    return ask_changes();
  if (anew || !gained.empty())
    return ask_start();
  tell_gates();
  search_endings();
  if (take_handed())
    return;
  if (auto range = window.next_late())
    return ask_late(*range);
  if (!postponed.empty())
    if (auto rows = take_passable(); !rows.empty())
      return fetch(std::move(rows), 0, {});
  // While lagging endpoints always have rows, the poll below never comes.
  if (std::exchange(has_read_shares, false) && now() >= peek_at)
    return ask_peek();
  // By turns: in a steady flow there is always something new, and what is due
  // or was left out must not wait for its end.
  for (int tried = 0; tried < 7; ++tried) {
    turn = (turn + 1) % 7;
    if (turn == 0   ? ask_rows()
        : turn == 1 ? ask_shares()
        : turn == 2 ? ask_due()
        : turn == 3 ? ask_due_shares()
        : turn == 4 ? ask_clock()
        : turn == 5 ? ask_sweep()
                    : ask_endings())
      return;
  }
  if (woken)
    return ask_peek();
  sleep();
}

void reader_state::answered() {
  busy = false;
  watch.done();
  // On Citus, endpoints can be read while the queue cannot.
  if (!anew && !options.counters->storage_up.exchange(true))
    options.log(level::info, name, "database available");
}

void reader_state::ask_start() {
  // An answer that came after they were lost may have left something.
  for (const auto one : gained)
    window.drop(one);
  for (const auto& [endpoint, one] : early)
    window.set_gate(one.partition, endpoint, one.how, {}, one.unattempted,
                    one.reread);
  ask(atom::start_v,
      anew ? partitions : partition_list{gained.begin(), gained.end()})
      .then(
          [this, asked = gained, whole = anew](std::int64_t from) {
            anew = false;
            answered();
            for (const auto one : asked)
              gained.erase(one);
            forget_early(asked);
            if (whole) {
              window.start_anew(from);
              handed = {};
            } else {
              window.restart(from);
            }
            go_on();
          },
          or_later());
}

bool reader_state::wait_for_own() {
  // With many lagging endpoints, the wait would last for several of their
  // reads.
  if (!may_wait || options.counters->ingests == 0
      || window.skipped().size() > many_lagging)
    return false;
  window.leave_for_now();
  waiting = true;
  return true;
}

/// Some time has passed.
void reader_state::look_again() {
  may_wait = !std::exchange(waiting, false);
  if (window.cursor() == window.allocated() || !wait_for_own())
    window.look_again();
}

/// Without a question, if nothing that was not read yet can stand before it.
bool reader_state::take_handed() {
  if (handed.size() == 0)
    return false;
  auto rows = window.take_handed(handed);
  if (rows.empty()) {
    gauge();
    // Others have drawn in between.
    if (handed.size() > 0)
      wait_for_own();
    return false;
  }
  waiting = false;
  may_wait = true;
  hand_out(std::move(rows), false);
  return true;
}

// On Citus a read costs a statement per shard, however few rows it finds. The
// pause lets more of them gather.
time_point reader_state::next_read_at(time_point asked,
                                      std::size_t found) const {
  constexpr std::size_t many = 2'000;
  if (!distributed || found >= many)
    return {};
  return now() + std::min<nanoseconds>(4 * (now() - asked), 200ms);
}

// Each read costs about three statements, however few rows it finds. So while
// at least two events come in a `busy_poll`, the next read waits for more.
// Many rows are worth their statements, and a backlog is read on at once.
void reader_state::gather(const read_range& range, const delivery_list& found) {
  constexpr std::size_t many = 64;
  if (found.empty())
    return;
  const auto since = now() - std::exchange(found_at, now());
  if (found.size() >= many || std::ssize(found) >= range.limit
      || range.upto < window.allocated())
    return;
  std::set<uuid> events;
  for (const auto& row : found)
    events.insert(row.event);
  const auto pause = busy_poll() * 2 / 3;
  if (events.size() >= 2 && 2 * since <= std::ssize(events) * busy_poll())
    rows_at = std::max(rows_at, now() + pause);
}

bool reader_state::ask_rows() {
  constexpr std::int64_t wide_gap = 10'000;
  if (now() < rows_at)
    return false;
  auto range = window.next();
  if (!range)
    return false;
  POSTRIDER_FAILPOINT("reader.asks");
  const int factor = distributed || window.is_flooded() ? 8 : 1;
  range->limit = std::min(range->limit, options.most * factor);
  ask(atom::read_v, read_query{partitions, *range, window.skipped()})
      .then(
          [this, range = *range, asked = now()](const store::new_rows& got) {
            answered();
            // Nothing gathers in a gap of ids, so it is crossed without pauses.
            if (!got.rows.empty() || got.allocated - range.upto < wide_gap)
              rows_at = next_read_at(asked, got.rows.size());
            gather(range, got.rows);
            may_wait = true;
            saw(got);
            if (!got.rows.empty())
              last_read = got.rows.size();
            follow_late(window.take(range, got.rows));
          },
          or_later());
  return true;
}

void reader_state::ask_late(const read_range& range) {
  ask(atom::read_v, read_query{partitions, range, window.skipped()})
      .then(
          [this, range](const store::new_rows& got) {
            answered();
            saw(got);
            follow_late(window.take_late(range, got.rows));
          },
          [this, range, later = or_later()](const caf::error& fault) {
            window.put_back(range);
            later(fault);
          });
}

bool reader_state::ask_shares() {
  if (now() < shares_at)
    return false;
  auto shares = window.next_shares();
  if (shares.empty())
    return false;
  has_read_shares = true;
  share_query query;
  query.upto = window.cursor();
  for (const auto& one : shares)
    query.wanted.push_back({one.partition, one.endpoint, one.after, one.limit,
                            one.held, one.unattempted});
  ask(atom::share_v, std::move(query))
      .then(
          [this, shares = std::move(shares),
           asked = now()](const delivery_list& rows) {
            answered();
            shares_at = next_read_at(asked, rows.size());
            look_and_follow(window.take_shares(shares, rows));
          },
          or_later());
  return true;
}

bool reader_state::ask_due() {
  if (now() < due_at || window.room() == 0)
    return false;
  due_query query{partitions, window.due_after(), window.due_skipped(),
                  std::max(options.most, window.room_and_known())};
  ask(atom::due_v, std::move(query))
      .then(
          [this](const store::due_rows& got) {
            answered();
            auto rows = window.take_due(got.rows, got.upto, got.now);
            due_at = got.upto < got.now && !rows.empty()
                         ? now()
                         : now() + options.due_every * (distributed ? 5 : 1);
            hand_out(std::move(rows));
          },
          or_later());
  return true;
}

bool reader_state::ask_due_shares() {
  auto shares = window.next_due_shares();
  if (shares.empty())
    return false;
  has_read_shares = true;
  due_query query;
  for (const auto& one : shares)
    query.only.push_back({one.partition, one.endpoint, one.after, one.limit});
  ask(atom::due_v, std::move(query))
      .then(
          [this, shares = std::move(shares)](const store::due_rows& got) {
            answered();
            hand_out(window.take_due_shares(shares, got.rows, got.now));
          },
          or_later());
  return true;
}

// Of a deep backlog each row may stand on a page of its own that is nowhere in
// memory: the sweep takes a fiftieth of the time then, and not of the drain.
milliseconds reader_state::sweep_pause(nanoseconds took) const {
  constexpr int share = 50;
  constexpr milliseconds longest{10'000};
  return std::clamp(ceil<milliseconds>(took * share), options.sweep_every,
                    longest);
}

bool reader_state::ask_sweep() {
  if (now() < sweep_at || window.room() == 0)
    return false;
  if (!drivers.contains(swept.partition))
    swept.after = 0;
  const auto next =
      std::upper_bound(partitions.begin(), partitions.end(), swept.partition);
  if (swept.after == 0)
    swept.partition = next == partitions.end() ? partitions.front() : *next;
  swept.limit = 1'000;
  const bool new_round =
      swept.after == 0 && swept.partition == partitions.front();
  swept.retries_of =
      new_round || swept.retries_after != 0 ? partitions : partition_list{};
  swept.ahead.clear();
  if (is_idle()) {
    const auto first = std::ranges::upper_bound(partitions, swept.partition);
    swept.ahead.assign(
        first,
        first + std::min(partitions.end() - first, most_skipped_partitions));
  }
  ask(atom::sweep_v, swept)
      .then(
          [this, asked = now()](const store::swept_rows& got) {
            answered();
            swept.after = got.upto > window.cursor() ? 0 : got.upto;
            swept.retries_after = got.retries_upto;
            sweep_at = now() + sweep_pause(now() - asked);
            // Skipping takes their time, so a round lasts as long either way.
            if (swept.after == 0 && got.empty_ahead > 0) {
              swept.partition =
                  swept.ahead.at(static_cast<std::size_t>(got.empty_ahead - 1));
              sweep_at += got.empty_ahead * options.sweep_every;
            }
            look_and_follow(window.take_swept(got.rows));
          },
          or_later());
  return true;
}

/// The health clock: trials that are due, and what goes out again.
bool reader_state::ask_clock() {
  if (now() < clock_at)
    return false;
  ask(atom::clock_v, partitions)
      .then(
          [this](const notice_list& due) {
            answered();
            clock_at = now() + options.clock_every;
            if (due.empty())
              return go_on();
            tell_clock(due);
          },
          or_later());
  return true;
}

void reader_state::tell_clock(const notice_list& due) {
  content_query query;
  for (const auto& one : due)
    query.endpoints.push_back(one.endpoint);
  ask(atom::content_v, std::move(query))
      .then(
          [this, due](const contents& got) {
            answered();
            note_changes(got.endpoints);
            cache.add(got.endpoints);
            std::map<std::uint16_t, clock_list> shares;
            for (const auto& one : due)
              if (auto of = cache.find(one.endpoint);
                  of && drivers.contains(one.partition)
                  && !gained.contains(one.partition))
                shares[one.partition].push_back({std::move(of), one.held});
            for (auto& [partition, share] : shares)
              self->send(drivers.at(partition), atom::clock_v,
                         std::move(share));
            go_on();
          },
          or_later());
}

void reader_state::tell_gates() {
  for (const auto& one : window.gates_done())
    if (const auto to = drivers.find(one.partition); to != drivers.end())
      self->send(to->second, atom::own_v, one.endpoint);
}

// A read probes the index of every partition, even if it finds nothing. Under
// load, fewer and larger reads therefore save more than the wait costs.
milliseconds reader_state::shortest_poll() const {
  constexpr std::size_t rows_per_millisecond = 8;
  const milliseconds paced{last_read / rows_per_millisecond};
  return std::max(options.poll_min, std::min(paced, busy_poll()));
}

void reader_state::ask_peek() {
  woken = false;
  ask(atom::peek_v)
      .then(
          [this](const store::new_rows& got) {
            answered();
            peek_at = now() + busy_poll();
            const auto before = window.allocated();
            saw(got);
            look_again();
            // An id was drawn: its commit is near. What stays open for long
            // is no reason to look more often, nor is this node's own commit,
            // whose rows arrive in memory.
            if (window.allocated() == before)
              last_read /= 2;
            poll = window.allocated() > before && !waiting
                       ? shortest_poll()
                       : std::min(std::max(poll * 2, options.poll_min),
                                  options.poll_max);
            go_on();
          },
          or_later());
}

void reader_state::ask_changes() {
  ask(atom::changed_v, cache.version())
      .then(
          [this](const endpoint_changes& got) {
            answered();
            take_changes(got);
            go_on();
          },
          or_later());
}

void reader_state::take_changes(const endpoint_changes& got) {
  refresh_at = got.more ? now() : now() + options.endpoints_every;
  for (const auto& one : got.changed) {
    tell_changed(*one);
    // Of its payload nothing may stay in memory.
    if (has_erased(*one))
      recent = {};
    // Starts its circuit breaker, if it has none. Its order group waits for
    // that.
    if (one->group != 0 && one->health.resuming)
      clock_at = {};
    endings.search_soon();
  }
  note_changes(got.changed);
  for (auto& [partition, changed] : cache.refresh(got))
    if (const auto to = drivers.find(partition); to != drivers.end())
      self->send(to->second, atom::endpoints_v, std::move(changed));
}

/// Compares endpoints with their cached versions, before they replace those.
void reader_state::note_changes(const std::vector<endpoint_ptr>& loaded) {
  postponed.note_numbering(loaded);
  for (const auto& to : loaded) {
    const auto was = cache.find(to->id);
    // Turning numbers off may have numbered rows that were read before.
    if (was && was->stream_sequence && !to->stream_sequence) {
      postponed.give_back_all(to->id);
      regated.insert(to->id);
    }
    // Those that have joined an order group are in another partition now.
    if (!was || to->group == 0 || was->partition == to->partition)
      continue;
    window.set_gate(was->partition, to->id, read_gate::hold, {});
    if (const auto old = drivers.find(was->partition); old != drivers.end())
      self->send(old->second, atom::endpoints_v, endpoint_list{to});
  }
}

void reader_state::search_endings() {
  if (!options.health)
    return;
  auto search = endings.begin_search(partitions, cache.version(), now());
  if (!search)
    return;
  search->paused_max = options.paused_max;
  self->request(*options.health, patience, atom::sweep_v, *std::move(search))
      .then(
          [this](const store::found_endings& got) {
            endings.finish_search(got, now());
            go_on();
          },
          // The store actor has logged it.
          [this](const caf::error&) { endings.finish_search({}, now()); });
}

// Whatever a driver has, or has not recorded yet, is in the window, and nothing
// enters the window while this query is open.
bool reader_state::ask_endings() {
  store::owner_endings query{endings.take(), {}};
  for (const auto& row : query.rows)
    postponed.give_back(row.delivery);
  std::erase_if(query.rows, [this](const store::ending& row) {
    return window.contains(row.delivery);
  });
  if (query.rows.empty())
    return false;
  for (const auto& [partition, driver] : drivers)
    if (options.flights->is_recovered(partition, driver->id()))
      query.screened.push_back(partition);
  ended_upto = std::max(ended_upto, query.rows.back().delivery);
  handed.skip_to(ended_upto);
  ask(atom::cancel_v, std::move(query))
      .then(
          [this](int ended) {
            answered();
            if (ended > 0)
              endings.search_soon();
            go_on();
          },
          or_later());
  return true;
}

void reader_state::tell_changed(const endpoint& what) {
  log_fields about;
  about.endpoint = endpoint_public_id(what.public_id);
  options.log(level::info, name,
              what.deleted ? "endpoint deleted" : "endpoint updated", about);
}

} // namespace postrider::actors
