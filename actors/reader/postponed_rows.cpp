#include "actors/reader/postponed_rows.hpp"

#include "core/ordering/immediate.hpp"

#include <algorithm>
#include <limits>

namespace postrider::actors {

using namespace std::chrono;

namespace {

// A released predecessor arrives with the next read of due rows. Without this
// wait, a busy stream would block every new delivery and never catch up.
constexpr milliseconds predecessor_wait{250};
// Waiting rows are returned after this long, so that they cannot keep the rows
// they wait for out of a full buffer.
constexpr milliseconds longest_wait{5'000};
// The former owner may be sending the row. It is read again at this interval,
// until that node has held or ended it.
constexpr milliseconds handover_wait{100};

} // namespace

bool has_stream_rules(const endpoint& to) {
  return to.order == ordering::strict || to.group != 0 || to.commit_order
         || to.stream_sequence;
}

void age(delivery& row, time_point since, time_point now) {
  row.remaining -= duration_cast<milliseconds>(now - since);
}

void postponed_rows::add(const delivery& row, time_point since,
                         std::int64_t predecessor) {
  rows_.insert_or_assign(row.id, entry{row, since, predecessor});
  if (const auto ids = unnumbered_.find(row.endpoint); ids != unnumbered_.end())
    ids->second.erase(row.id);
}

void postponed_rows::give_back(std::int64_t id) {
  if (const auto node = rows_.extract(id); node && window_.contains(id))
    window_.give_back(node.mapped().row);
}

void postponed_rows::give_back_all(std::int64_t endpoint) {
  for (auto next = rows_.begin(); next != rows_.end();)
    if (const auto& [id, one] = *next++; one.row.endpoint == endpoint)
      give_back(id);
}

void postponed_rows::note_numbering(const std::vector<endpoint_ptr>& loaded) {
  std::set<std::int64_t> starting;
  for (const auto& to : loaded)
    if (const auto was = cache_.find(to->id);
        to->stream_sequence && !(was && was->stream_sequence))
      starting.insert(to->id);
  if (starting.empty())
    return;
  for (auto& [endpoint, ids] : window_.ids_of(starting)) {
    std::erase_if(ids, [this](std::int64_t id) { return contains(id); });
    unnumbered_.insert_or_assign(endpoint, std::move(ids));
  }
}

bool postponed_rows::follows_unnumbered(const delivery& row) const {
  const auto ids = unnumbered_.find(row.endpoint);
  return ids != unnumbered_.end() && !ids->second.empty()
         && *ids->second.begin() < row.id;
}

/// Only each endpoint's lowest id has to be current.
void postponed_rows::prune_unnumbered() {
  for (auto next = unnumbered_.begin(); next != unnumbered_.end();) {
    auto& ids = next->second;
    while (!ids.empty() && !window_.contains(*ids.begin()))
      ids.erase(ids.begin());
    next = ids.empty() ? unnumbered_.erase(next) : std::next(next);
  }
}

/// Every earlier delivery that the endpoint's must follow has been read, for
/// ids up to the result.
std::int64_t
postponed_rows::safe_upto(const endpoint& to,
                          const unavailable_members& unavailable) const {
  auto upto = window_.read_upto();
  const auto members = cache_.members(to.group);
  // Numbering a row also numbers the other members' rows before it.
  const auto has_commit_order = [&](std::int64_t member) {
    const auto other = cache_.find(member);
    return other && other->group == to.group && other->commit_order;
  };
  if (to.commit_order
      || (to.stream_sequence && to.order == ordering::strict
          && std::ranges::any_of(members, has_commit_order)))
    upto = std::min(upto, window_.committed_upto());
  if (to.order == ordering::none)
    return upto;
  for (const auto member : members)
    if (member != to.id)
      upto = std::min(upto, member_upto(member, to.group, unavailable));
  return upto;
}

/// Up to which id the other members of `group` need not wait for this one.
std::int64_t
postponed_rows::member_upto(std::int64_t member, std::int64_t group,
                            const unavailable_members& unavailable) const {
  constexpr auto no_bound = std::numeric_limits<std::int64_t>::max();
  auto upto = window_.read_upto(member);
  if (const auto to = cache_.find(member)) {
    if (to->group != group || to->order == ordering::none)
      return no_bound;
    // Its latest events may be held. A strict stream finds those by itself.
    if (to->order == ordering::fifo && to->health.is_recovering()) {
      if (to->health.resuming) // its partition actor may not know yet
        return 0;
      if (!window_.is_reopened(member))
        upto = 0;
    }
  }
  return upto == no_bound || unavailable.contains(member) ? no_bound : upto;
}

bool postponed_rows::may_pass(const delivery& row, const endpoint& to,
                              stream_screen& screen,
                              const unavailable_members& unavailable) const {
  // A retry takes its turn if it has no number yet, since numbering it also
  // numbers the held rows before it.
  const bool unnumbered = to.stream_sequence && row.sequence == 0;
  if ((row.attempts > 0 || is_immediate(row)) && !unnumbered)
    return true;
  if (unnumbered && row.due != 0 && !row.trial
      && row.id > window_.read_upto(row.endpoint))
    return false;
  const auto [upto, fresh] = screen.upto.try_emplace(to.id);
  if (fresh)
    upto->second = safe_upto(to, unavailable);
  const std::pair stream{to.scope(), row.stream};
  if (row.id <= upto->second && !is_rewound(row)
      && !(unnumbered && follows_unnumbered(row))
      && !screen.stopped.contains(stream))
    return true;
  screen.stopped.insert(stream);
  return false;
}

bool postponed_rows::is_rewound(const delivery& row) const {
  return row.due == 0 && !row.trial && row.id > window_.read_upto(row.endpoint);
}

std::vector<delivery>
postponed_rows::take_passable(const unavailable_members& unavailable,
                              time_point now) {
  prune_unnumbered();
  std::vector<delivery> out;
  stream_screen screen;
  for (auto next = rows_.begin(); next != rows_.end();) {
    const auto& [row, since, predecessor] = next->second;
    const auto to = cache_.find(row.endpoint);
    const auto limit = row.awaits_handover ? handover_wait : longest_wait;
    if (!window_.contains(row.id)) {
      next = rows_.erase(next);
    } else if (!to || is_rewound(row) || now >= since + limit) {
      window_.give_back(row);
      screen.upto.clear();
      next = rows_.erase(next);
    } else if (row.awaits_handover
               || (predecessor != 0 && !window_.contains(predecessor)
                   && now < since + predecessor_wait)) {
      screen.stopped.emplace(to->scope(), row.stream);
      ++next;
    } else if (may_pass(row, *to, screen, unavailable)) {
      // A late commit is held, so only reading the probe again finds it.
      if (row.provisional && to->commit_order && row.attempts == 0) {
        window_.give_back(row);
        screen.upto.clear();
      } else {
        age(out.emplace_back(row), since, now);
      }
      next = rows_.erase(next);
    } else {
      ++next;
    }
  }
  return out;
}

postponed_rows::placed
postponed_rows::place(delivery& row, const endpoint& to,
                      const store::stream_place& found, stream_screen& screen,
                      const unavailable_members& unavailable,
                      time_point asked_at) {
  if (found.sequence != 0) {
    row.sequence = found.sequence;
    row.stream_order = found.stream_order;
  }
  // Numbering did not get to it. If it still exists, it is read again.
  if (to.stream_sequence && row.sequence == 0) {
    window_.give_back(row);
    screen.upto.clear();
    return placed::not_ready;
  }
  // `after` is still set if the row has waited for a predecessor before.
  const bool waited = std::exchange(row.after, found.after) != 0;
  if (!may_pass(row, to, screen, unavailable)) {
    add(row, asked_at);
    return placed::not_ready;
  }
  if (!found.after_is_due || waited || row.due != 0 || row.held
      || window_.contains(found.after))
    return placed::ready;
  screen.stopped.emplace(to.scope(), row.stream);
  add(row, asked_at, found.after);
  return placed::awaits_due;
}

} // namespace postrider::actors
