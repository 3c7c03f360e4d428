#include "actors/reader/reader_state.hpp"

#include <algorithm>
#include <utility>

// Rows that may not be sent as soon as they are read: an earlier delivery of
// their order group or strict stream is still unread, or may still be
// committed. They stay in the prefetch buffer meanwhile.

namespace postrider::actors {

using namespace std::chrono;

namespace {

// A released predecessor arrives with the next read of due rows. Without this
// wait, a busy stream would block every new delivery and never catch up.
constexpr milliseconds predecessor_wait{250};
// Waiting rows are returned after this long, so that they cannot keep the rows
// they wait for out of a full buffer.
constexpr seconds longest_wait{5};

} // namespace

bool has_stream_rules(const endpoint& to) {
  return to.order == ordering::strict || to.group != 0 || to.commit_order
         || to.stream_sequence;
}

void reader_state::postpone(const delivery& row, std::int64_t predecessor) {
  postponed.insert_or_assign(row.id, postponed_row{row, now(), predecessor});
}

/// Every earlier delivery that the endpoint's must follow has been read, for
/// ids up to the result.
std::int64_t reader_state::safe_upto(const endpoint& to) const {
  auto upto = window.read_upto();
  if (to.commit_order)
    upto = std::min(upto, window.committed_upto());
  const auto members = cache.members(to.group);
  if (to.order == ordering::none || window.skipped().empty())
    return upto;
  for (const auto member : members) {
    const auto behind = window.read_upto(member);
    if (member == to.id || behind >= upto
        || options.counters->unavailable.contains(member))
      continue;
    const auto other = cache.find(member);
    if (!other || (other->group == to.group && other->order != ordering::none))
      upto = behind;
  }
  return upto;
}

bool reader_state::may_pass(const delivery& row, const endpoint& to,
                            stream_screen& screen) const {
  if (row.attempts > 0)
    return true;
  const auto [upto, fresh] = screen.upto.try_emplace(to.id);
  if (fresh)
    upto->second = safe_upto(to);
  const std::pair stream{to.scope(), row.stream};
  if (row.id <= upto->second && !is_rewound(row)
      && !screen.stopped.contains(stream))
    return true;
  screen.stopped.insert(stream);
  return false;
}

bool reader_state::is_rewound(const delivery& row) const {
  return row.due == 0 && !row.trial && row.id > window.read_upto(row.endpoint);
}

delivery_list reader_state::take_passable() {
  delivery_list out;
  stream_screen screen;
  for (auto next = postponed.begin(); next != postponed.end();) {
    const auto& [row, since, predecessor] = next->second;
    const auto to = cache.find(row.endpoint);
    if (!window.contains(row.id)) {
      next = postponed.erase(next);
    } else if (!to || is_rewound(row) || now() >= since + longest_wait) {
      window.give_back(row);
      screen.upto.clear();
      next = postponed.erase(next);
    } else if (predecessor != 0 && !window.contains(predecessor)
               && now() < since + predecessor_wait) {
      screen.stopped.emplace(to->scope(), row.stream);
      ++next;
    } else if (may_pass(row, *to, screen)) {
      out.push_back(row);
      next = postponed.erase(next);
    } else {
      ++next;
    }
  }
  return out;
}

/// Adds what the database says about the row's stream. False if the row has
/// been postponed again or given back.
bool reader_state::place_in_stream(delivery& row, const endpoint_ptr& to,
                                   const contents& got, stream_screen& screen) {
  const auto found = got.places.find(row.id);
  const auto place =
      found == got.places.end() ? store::stream_place{} : found->second;
  if (place.sequence != 0) {
    row.sequence = place.sequence;
    row.stream_order = place.stream_order;
  }
  // Numbering did not find it. If it still exists, it is read again.
  if (to->stream_sequence && row.sequence == 0) {
    window.give_back(row);
    screen.upto.clear();
    return false;
  }
  // `after` is still set if the row has waited for a predecessor before.
  const bool waited = std::exchange(row.after, place.after) != 0;
  if (!may_pass(row, *to, screen)) {
    postpone(row);
    return false;
  }
  if (place.released == 0 || waited || row.due != 0 || row.held
      || window.contains(place.released))
    return true;
  screen.stopped.emplace(to->scope(), row.stream);
  postpone(row, place.released);
  due_at = now();
  return false;
}

/// Endpoints that have joined an order group are in another partition now.
void reader_state::note_moves(const std::vector<endpoint_ptr>& loaded) {
  for (const auto& to : loaded) {
    const auto was = cache.find(to->id);
    if (!was || to->group == 0 || was->partition == to->partition)
      continue;
    window.set_gate(was->partition, to->id, read_gate::hold, {});
    if (const auto old = drivers.find(was->partition); old != drivers.end())
      self->send(old->second, atom::endpoints_v, endpoint_list{to});
  }
}

} // namespace postrider::actors
