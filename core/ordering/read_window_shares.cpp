#include "core/ordering/read_window.hpp"

#include <algorithm>
#include <limits>

// How much of the window an endpoint may have, and how those that lag behind
// are read by themselves.

namespace postrider {

namespace {

// As many endpoints as one statement reads by themselves.
constexpr std::size_t most_shares = 256;
// And as many rows. What is new elsewhere waits for the answer, so while there
// is something new it asks for few: five times as many delay others by 20 to 40
// ms more. For a backlog alone few cost a sixth of the rate.
constexpr std::size_t most_share_rows = 500; // or an eighth of the window
constexpr int few_share_rows = 100;
// So many questions without anything new: it is a backlog alone.
constexpr int quiet_questions = 32;
// What an endpoint may have before any of it has left.
constexpr std::size_t first_share = 8;

} // namespace

/// Those that may be read by themselves now, whoever had least so far first:
/// how much one gets at a time depends on the room there is just then, and
/// would add up to nothing alike.
std::vector<std::int64_t> read_window::next_lagging() const {
  return share_turns_.next([this](std::int64_t endpoint) {
    const auto& of = lagging_.at(endpoint);
    // In one answer its rows would stand among those that are to be its trial.
    const bool waits = of.parked || (of.held && of.after >= cursor_)
                       || trials_.contains(endpoint)
                       || refill_limit(endpoint, false) <= 0;
    return waits ? std::nullopt : std::optional{of.given};
  });
}

int read_window::share_batch() const {
  const auto most =
      static_cast<int>(std::max(most_share_rows, limits_.rows / 8));
  return std::min(room(), quiet_ < quiet_questions ? few_share_rows : most);
}

/// The most first attempts, or retries, to read for a lagging endpoint now.
/// None until half of their part of its share is free, so that one statement
/// returns many rows. If both kinds wait, each has half of the share.
int read_window::refill_limit(std::int64_t endpoint, bool retries) const {
  const auto has = held_by(endpoint);
  const auto whole = share_of(endpoint, has);
  const bool contested =
      retries ? lagging_.contains(endpoint)
              : has.retries > 0 || due_lagging_.contains(endpoint);
  if (!contested)
    return has_half_share(endpoint) ? static_cast<int>(whole) : 0;
  const auto part = (whole + 1) / 2;
  const auto own = retries ? has.retries : has.rows - has.retries;
  return own * 2 > part || fills_share(endpoint) ? 0
                                                 : static_cast<int>(part - own);
}

std::vector<read_share> read_window::next_shares() const {
  std::vector<read_share> out;
  auto left = share_batch();
  // Few, and one row each: whatever the shares are.
  for (const auto& [endpoint, probe] : trials_)
    if (left > 0 && out.size() < most_shares && !awaits_bytes(endpoint)) {
      out.push_back(
          {probe.partition, endpoint, 0, 1, true, true, 0, probe.unattempted});
      --left;
    }
  std::size_t coming = 0;
  for (const auto endpoint : next_lagging()) {
    if (left == 0 || out.size() == most_shares)
      break;
    const auto& of = lagging_.at(endpoint);
    const auto want =
        wanted(endpoint, coming, std::min(left, refill_limit(endpoint, false)));
    if (want == 0)
      continue;
    left -= want;
    coming += static_cast<std::size_t>(want);
    // What was set back finds again what is here.
    const auto again =
        of.after < of.reached ? static_cast<int>(held_by(endpoint).rows) : 0;
    out.push_back({of.partition, endpoint, of.after, want + again, of.held,
                   false, of.gate});
  }
  return out;
}

/// How many more rows it may have when so many of others come before them: as
/// they come shares shrink, and what is over would be read twice.
int read_window::wanted(std::int64_t endpoint, std::size_t coming,
                        int most) const {
  auto has = held_by(endpoint);
  int out = 0;
  while (out < most && has.rows < share_of(endpoint, has, coming)) {
    ++has.rows;
    ++coming;
    ++out;
  }
  return out;
}

std::vector<delivery>
read_window::take_shares(std::span<const read_share> asked,
                         std::span<const delivery> rows) {
  std::vector<delivery> out;
  std::unordered_map<std::int64_t, int> got;
  std::unordered_set<std::int64_t> tried;
  for (const auto& one : asked)
    if (one.trial && trials_.erase(one.endpoint) > 0)
      tried.insert(one.endpoint);
  // Asked for under another gate: it goes from the beginning since.
  std::unordered_set<std::int64_t> outdated;
  for (const auto& one : asked)
    if (const auto place = lagging_.find(one.endpoint);
        one.trial ? !tried.contains(one.endpoint)
                  : place != lagging_.end() && place->second.gate != one.gate)
      outdated.insert(one.endpoint);
  note_given(asked);
  std::unordered_set<std::int64_t> found;
  for (const auto& row : rows) {
    if (outdated.contains(row.endpoint))
      continue;
    if (tried.contains(row.endpoint)) {
      // One that is here already is no trial: it is asked for again later.
      if (is_known(row.id) || !found.insert(row.endpoint).second)
        continue;
      if (room() == 0 || !admit_payload(row)) {
        trials_.emplace(row.endpoint,
                        probe_read{row.partition, row.attempts == 0});
        continue;
      }
      hold(row);
      out.push_back(row);
      out.back().trial = true;
      out.back().provisional = row.id > committed_upto();
      continue;
    }
    ++got[row.endpoint];
    const auto place = lagging_.find(row.endpoint);
    if (place == lagging_.end() || row.id <= place->second.after
        || got[row.endpoint] < 0)
      continue;
    // One that has left meanwhile may have been held, and not have ended.
    const bool doubtful = place->second.held && departed_.contains(row.id)
                          && !rows_.contains(row.id);
    if (!is_known(row.id) || doubtful) {
      if (doubtful || !has_room(row)) {
        // What follows is left for the next time: not caught up.
        got[row.endpoint] = -static_cast<int>(rows.size()) - 1;
        continue;
      }
      hold(row);
      out.push_back(row);
      ++place->second.given;
      if (place->second.held && (row.held || row.moved_from))
        place->second.releasing.insert(row.id);
    }
    place->second.after = row.id;
    place->second.reached = std::max(place->second.reached, row.id);
  }
  for (const auto& one : asked) {
    if (one.trial) {
      if (tried.contains(one.endpoint) && !found.contains(one.endpoint))
        empty_trials_.push_back({one.partition, one.endpoint});
      continue;
    }
    const auto place = lagging_.find(one.endpoint);
    const auto many = got[one.endpoint];
    if (place == lagging_.end() || many < 0 || many >= one.limit
        || place->second.parked || place->second.gate != one.gate)
      continue;
    // Caught up with the cursor. A reopened one goes on by itself until
    // nothing can be held for it any more.
    if (one.held) {
      place->second.after = std::max(place->second.after, cursor_);
    } else {
      share_turns_.remove(one.endpoint);
      lagging_.erase(place);
    }
  }
  refresh_skipped();
  return out;
}

/// What one had no use for while others were read is not made up for later.
void read_window::note_given(std::span<const read_share> asked) {
  constexpr auto none = std::numeric_limits<std::uint64_t>::max();
  auto fewest = none;
  std::vector<std::int64_t> served;
  for (const auto& one : asked) {
    const auto place = lagging_.find(one.endpoint);
    if (one.trial || place == lagging_.end())
      continue;
    fewest = std::min(fewest, place->second.given);
    served.push_back(one.endpoint);
  }
  if (fewest == none)
    return;
  share_turns_.served(served);
  fewest_given_ = std::max(fewest_given_, fewest);
  for (const auto& one : asked)
    if (const auto place = lagging_.find(one.endpoint);
        !one.trial && place != lagging_.end())
      place->second.given = std::max(place->second.given, fewest_given_);
}

bool read_window::has_room(const delivery& row) {
  return room() > 0 && !fills_share(row.endpoint) && admit_payload(row);
}

/// Its endpoint is then read by itself, which is slower, so not where there is
/// only one tenant.
bool read_window::is_flooding(const delivery& row) {
  const auto tenant = tenant_of(row.endpoint);
  return (has_several_groups_ || !tenant)
         && flood_.is_flooding(row.event, tenant);
}

std::size_t read_window::whole_share(std::int64_t endpoint) const {
  if (widened_.empty())
    return limits_.per_endpoint;
  const auto found = widened_.find(endpoint);
  if (found == widened_.end())
    return limits_.per_endpoint;
  const auto [rows, batch] = found->second;
  return std::max({limits_.per_endpoint, std::min(rows, limits_.rows / 4),
                   std::min(2 * batch, limits_.rows / 2)});
}

std::size_t read_window::initial_share(std::int64_t endpoint) const {
  if (widened_.empty())
    return first_share;
  const auto found = widened_.find(endpoint);
  return found == widened_.end()
             ? first_share
             : std::max(first_share, 2 * found->second.batch);
}

std::size_t read_window::prefetch_mark(const delivery& row) const {
  const auto size = static_cast<std::size_t>(std::max(row.size, 1));
  const auto rows = std::min(share_of(row.endpoint, held_by(row.endpoint)),
                             byte_share() / size);
  return rows / 2 + 1; // see `has_half_share`
}

/// The whole share while half of the window is free; then less, with the cube
/// of what is left, but never nothing.
std::size_t read_window::share(std::int64_t endpoint,
                               std::size_t coming) const {
  const auto half = std::max(1.0, static_cast<double>(limits_.rows) / 2);
  const auto left = std::max(0.0, room() - static_cast<double>(coming));
  const auto free = std::min(1.0, left / half);
  const auto whole = static_cast<double>(whole_share(endpoint));
  return std::max<std::size_t>(
      1, static_cast<std::size_t>(whole * free * free * free));
}

/// One that gets nothing done holds little: its share grows with what leaves.
std::size_t read_window::share_of(std::int64_t endpoint, const total& has,
                                  std::size_t coming) const {
  if (awaits_bytes(endpoint))
    return 0;
  return std::min({share(endpoint, coming), group_share(endpoint, coming),
                   initial_share(endpoint) + 2 * has.left});
}

/// Of the bytes it may have an eighth of what is left, and one row of any size.
std::size_t read_window::byte_share() const {
  return bytes_.free(limits_.bytes) / 8;
}

bool read_window::fills_share(std::int64_t endpoint) const {
  const auto has = held_by(endpoint);
  return has.rows >= share_of(endpoint, has)
         || (has.rows > 0 && has.bytes > byte_share());
}

bool read_window::has_half_share(std::int64_t endpoint) const {
  const auto has = held_by(endpoint);
  const auto may = share_of(endpoint, has);
  return may > 0
         && (has.rows == 0
             || (has.rows * 2 <= may && has.bytes * 2 <= byte_share()));
}

read_window::total read_window::held_by(std::int64_t endpoint) const {
  const auto place = totals_.find(endpoint);
  return place == totals_.end() ? total{.left = earned_by(endpoint)}
                                : place->second;
}

std::size_t read_window::earned_by(std::int64_t endpoint) const {
  std::size_t out = 0;
  for (const auto* behind : {&lagging_, &due_lagging_})
    if (const auto own = behind->find(endpoint); own != behind->end())
      out = std::max(out, own->second.left);
  return out;
}

void read_window::fall_behind(const delivery& row) {
  const auto [place, fresh] =
      lagging_.try_emplace(row.endpoint, lag{row.partition, row.id - 1});
  if (fresh && row.id > highest_)
    place->second.reached = row.id - 1;
  if (fresh) {
    place->second.given = fewest_given_;
    share_turns_.add(row.endpoint, tenant_of(row.endpoint).value_or(0));
  } else {
    place->second.after = std::min(place->second.after, row.id - 1);
  }
}

/// An endpoint that is read by itself is read again from there; what is in the
/// window already is offered twice and taken once.
void read_window::look_back(std::int64_t from) {
  for (auto& [endpoint, of] : lagging_)
    of.after = std::min(of.after, from);
}

void read_window::refresh_skipped() {
  if (skipped_.size() == lagging_.size()
      && std::equal(skipped_.begin(), skipped_.end(), lagging_.begin(),
                    [](auto a, const auto& b) { return a == b.first; }))
    return;
  skipped_.clear();
  for (const auto& [endpoint, of] : lagging_)
    skipped_.push_back(endpoint);
}

} // namespace postrider
