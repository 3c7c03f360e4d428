#include "actors/reader/reader_state.hpp"

#include "core/http/header_size.hpp"
#include "core/retry/spread.hpp"

namespace postrider::actors {

using namespace std::chrono;

namespace {

// Late ranges that are followed before what was found goes out; beyond that
// what may be out of order is read again.
constexpr int most_rounds = 16;

/// Confirms and batches keep flowing only if their successors are at hand too.
void size_share(read_window& window, const endpoint& to) {
  const auto in_flight = static_cast<std::size_t>(to.max_in_flight);
  if (to.broker || !to.batch)
    return window.widen(to.id, to.broker ? 4 * in_flight : 0);
  const auto batch = static_cast<std::size_t>(to.batch->max_events);
  window.widen(to.id, (in_flight + 3) * batch, batch);
}

/// Smaller headers are bounded by the number of rows.
bool headers_fit(read_window& window, const delivery& row,
                 const event_content& event) {
  constexpr std::size_t uncounted = 1'024;
  const auto size = size_of_headers(event.headers);
  return size <= uncounted || window.admit_headers(row, size);
}

} // namespace

void reader_state::look_and_follow(delivery_list rows) {
  if (rows.empty() || !window.may_be_late())
    return follow_late(std::move(rows));
  ask(atom::peek_v)
      .then(
          [this, rows](const store::new_rows& got) {
            answered();
            saw(got);
            follow_late(rows);
          },
          [this, rows, later = or_later()](const caf::error& fault) {
            give_back(rows);
            later(fault);
          });
}

void reader_state::follow_late(delivery_list rows, int rounds) {
  const auto range =
      rows.empty() || rounds == most_rounds ? std::nullopt : window.next_late();
  if (!range)
    return hand_out(window.in_order(std::move(rows)));
  ask(atom::read_v, read_query{partitions, *range, window.skipped()})
      .then(
          [this, rows, range = *range, rounds](const store::new_rows& got) {
            answered();
            saw(got);
            auto all = window.take_late(range, got.rows);
            all.insert(all.end(), rows.begin(), rows.end());
            follow_late(std::move(all), rounds + 1);
          },
          [this, rows, range = *range,
           later = or_later()](const caf::error& fault) {
            window.put_back(range);
            give_back(rows);
            later(fault);
          });
}

void reader_state::give_back(const delivery_list& rows) {
  for (const auto& row : rows)
    window.give_back(row);
}

void reader_state::saw(const store::new_rows& got) {
  window.saw({got.seen.xmax, got.seen.running, got.seen.next}, got.allocated);
  if (got.publishing)
    window.narrow(*got.publishing);
  options.counters->late = window.late_found();
  distributed = got.distributed;
  if (got.endpoints_version > cache.version())
    refresh_at = {};
}

void reader_state::hand_out(delivery_list rows, bool were_read) {
  // What was asked before a partition changed hands is not its present state.
  std::set<std::uint16_t> lost;
  std::erase_if(rows, [&](const delivery& row) {
    const bool is_lost = !drivers.contains(row.partition);
    if (is_lost)
      lost.insert(row.partition);
    const bool foreign = is_lost || gained.contains(row.partition);
    if (foreign)
      window.leave(row.id);
    return foreign;
  });
  // Otherwise an endpoint that began to lag would be read to its end.
  for (const auto partition : lost)
    window.drop(partition);
  gauge();
  if (rows.empty()) {
    regated.clear();
    return go_on();
  }
  if (std::ranges::any_of(rows, [this](const delivery& row) {
        return row.endpoints_version > cache.version();
      }))
    return refresh_and_hand_out(std::move(rows), were_read);
  const auto moment = now();
  for (auto& row : rows) {
    age(row, round_began, moment);
    row.awaits_handover = row.moved_from && !row.held && row.due == 0
                          && !drivers.contains(row.home());
  }
  options.counters->meters.read.claimed(rows, options.counters->database_now());
  // Where something was found there will be more.
  if (were_read)
    poll = shortest_poll();
  else
    options.counters->handed_over += rows.size();
  cache.trim();
  content_query query;
  std::set<std::int64_t> unknown;
  std::erase_if(rows, [&](const delivery& row) {
    const auto to = cache.find(row.endpoint);
    if (!to || (to->group != 0 && to->partition != row.partition)) {
      if (unknown.insert(row.endpoint).second)
        query.endpoints.push_back(row.endpoint);
      return false;
    }
    if (!has_stream_rules(*to))
      return false;
    postponed.add(row, moment);
    return true;
  });
  const auto screened = rows.size();
  // An unknown endpoint may be in a group with the postponed rows.
  if (unknown.empty())
    std::ranges::copy(take_passable(), std::back_inserter(rows));
  fetch(std::move(rows), screened, std::move(query));
}

/// The notice of a change can arrive after a delivery that followed the change.
void reader_state::refresh_and_hand_out(delivery_list rows, bool were_read) {
  ask(atom::changed_v, cache.version())
      .then(
          [this, rows, were_read](const endpoint_changes& got) mutable {
            answered();
            take_changes(got);
            if (!got.more)
              for (auto& row : rows)
                row.endpoints_version = 0;
            hand_out(std::move(rows), were_read);
          },
          [this, rows, later = or_later()](const caf::error& fault) {
            give_back(rows);
            later(fault);
          });
}

void reader_state::fetch(delivery_list rows, std::size_t screened,
                         content_query query) {
  contents here;
  std::set<uuid> events;
  for (const auto& row : rows)
    if (events.insert(row.event).second) {
      if (auto known = recent.find(row.event))
        here.events.emplace(row.event, std::move(known));
      else
        query.add_event(row);
    }
  for (const auto& row : std::span{rows}.subspan(screened)) {
    const auto to = cache.find(row.endpoint);
    const bool strict = to->order == ordering::strict;
    if (strict || to->stream_sequence)
      query.ordered.push_back({row, to->scope(), strict, to->stream_sequence,
                               window.committed_upto()});
  }
  for (const auto& row : rows)
    if (options.history->may_predate_jump(row))
      query.retried.push_back(row);
  if (query.events.empty() && query.endpoints.empty() && query.ordered.empty()
      && query.retried.empty()) {
    distribute(rows, screened, here, now());
    return go_on();
  }
  ask(atom::content_v, std::move(query))
      .then(
          [this, rows, screened, here, read_at = now()](contents got) {
            answered();
            note_changes(got.endpoints);
            cache.add(got.endpoints);
            got.events.insert(here.events.begin(), here.events.end());
            distribute(rows, screened, got, read_at);
            go_on();
          },
          [this, rows, later = or_later()](const caf::error& fault) {
            give_back(rows);
            later(fault);
          });
}

void reader_state::distribute(const delivery_list& rows, std::size_t screened,
                              const contents& got, time_point read_at) {
  std::map<std::uint16_t, work_list> shares;
  // What endpoints that were not known yet may keep of theirs.
  std::map<std::int64_t, std::size_t> may;
  stream_screen screen;
  std::set<std::int64_t> waiting_turn; // endpoints
  const auto put_off = [&](const delivery& row) {
    waiting_turn.insert(row.endpoint);
    window.put_off(row);
    screen.upto.clear();
  };
  auto& history = *options.history;
  if (!rows.empty())
    history.note_delivery(std::ranges::max(rows, {}, &delivery::id));
  for (std::size_t i = 0; i < rows.size(); ++i) {
    auto row = rows[i];
    const auto earlier = got.sequence_offsets.find(row.id);
    row.sequence_offset = earlier == got.sequence_offsets.end()
                              ? history.sequence_offset()
                              : earlier->second;
    // Its partition changed hands meanwhile: it is read again, if at all.
    if (!window.contains(row.id))
      continue;
    if (regated.contains(row.endpoint)) {
      window.give_back(row);
      screen.upto.clear();
      continue;
    }
    if (waiting_turn.contains(row.endpoint)
        || got.skipped_endpoints.contains(row.endpoint)
        || got.skipped_events.contains(row.event)) {
      put_off(row);
      continue;
    }
    const auto event = got.events.find(row.event);
    auto to = cache.find(row.endpoint);
    if (to) {
      size_share(window, *to);
      endings.note_read(*to);
      const auto keep =
          window.assign(row.endpoint, std::hash<std::string>{}(to->tenant));
      auto& left = may.try_emplace(row.endpoint, keep).first->second;
      if (left == 0) {
        put_off(row);
        continue;
      }
      --left;
    }
    if (to && event != got.events.end()
        && !headers_fit(window, row, *event->second)) {
      options.counters->throttled.note(to->tenant,
                                       shared_resource::delivery_memory);
      put_off(row);
      continue;
    }
    if (i < screened && to && has_stream_rules(*to)) {
      postponed.add(row, read_at);
      continue;
    }
    if (i >= screened) {
      const auto found = got.places.find(row.id);
      const auto how = postponed.place(
          row, *to,
          found == got.places.end() ? store::stream_place{} : found->second,
          screen, options.counters->unavailable, read_at);
      if (how == postponed_rows::placed::awaits_due)
        due_at = now();
      if (how != postponed_rows::placed::ready)
        continue;
    }
    const auto mark = to ? window.prefetch_mark(row) : 0;
    shares[row.partition].push_back(
        {row, event == got.events.end() ? nullptr : event->second,
         std::move(to), read_at, mark});
  }
  regated.clear();
  for (auto& [partition, share] : shares)
    self->send(drivers.at(partition), atom::claimed_v, std::move(share));
}

void reader_state::doubt() {
  doubt_at = now() + options.doubt_every;
  for (const auto id : options.flights->disowned())
    window.disowned(id);
  for (auto& [partition, ids] : window.lingering()) {
    std::erase_if(ids, [this](auto id) { return postponed.contains(id); });
    options.flights->doubt(partition, std::move(ids));
  }
}

void reader_state::gauge() {
  options.counters->in_window = window.size();
  options.counters->window_bytes = window.bytes();
  options.counters->handing_over = handed.size();
  options.counters->recent_bytes = recent.bytes();
}

void reader_state::sleep() {
  if (rest())
    return;
  auto until =
      now() + spread(waiting ? std::min(poll, busy_poll()) : poll, dice);
  // A poll is of no use while rows gather.
  if (!distributed)
    until = std::max(until, rows_at);
  // What is overdue waits for room or for the database, not for a moment.
  for (const auto at : {rows_at, shares_at, due_at, sweep_at, refresh_at,
                        clock_at, endings.due_at()})
    if (at > now())
      until = std::min(until, at);
  if (armed && armed_for <= until)
    return;
  armed = true;
  armed_for = until;
  const auto wait = std::max<nanoseconds>(until - now(), 1ms);
  self->delayed_send(self, wait, atom::tick_v, ++ticks);
}

} // namespace postrider::actors
