#include "core/ordering/read_window.hpp"

#include "core/ordering/immediate.hpp"

#include <algorithm>

// Reads due retries: for all endpoints at once by due time, and separately for
// each endpoint that has more of them than fit into its share.

namespace postrider {

namespace {

// Due times are read again this far back, because a retry becomes visible
// only some time after its due time was computed. In microseconds.
constexpr std::int64_t due_overlap = 10'000'000;

} // namespace

std::vector<std::int64_t> read_window::due_skipped() const {
  std::vector<std::int64_t> out;
  out.reserve(due_lagging_.size());
  for (const auto& [endpoint, since] : due_lagging_)
    out.push_back(endpoint);
  return out;
}

/// An immediate delivery does not wait for room in its endpoint's share. At
/// most 8 of one endpoint and 64 in all get in this way, in an eighth of the
/// bytes.
bool read_window::admit_beyond_share(const delivery& row) {
  if (!is_immediate(row) || room() == 0)
    return false;
  std::erase_if(beyond_share_, [this](auto id) { return !rows_.contains(id); });
  int own = 0;
  auto size = static_cast<std::size_t>(std::max(row.size, 0));
  for (const auto id : beyond_share_) {
    own += rows_.at(id).endpoint == row.endpoint;
    size += static_cast<std::size_t>(rows_.at(id).size);
  }
  if (own >= 8 || beyond_share_.size() >= 64 || size > limits_.bytes / 8)
    return false;
  beyond_share_.push_back(row.id);
  return true;
}

std::vector<delivery> read_window::take_due(std::span<const delivery> rows,
                                            std::int64_t upto,
                                            std::int64_t now) {
  std::vector<delivery> out;
  // While more is due than was read, go on from there; else look back.
  auto next = upto < now ? upto - 1 : now - due_overlap;
  for (const auto& row : rows) {
    if (is_known(row.id)) {
      // Its retry is due before the window heard of its outcome: once more.
      const auto place = rows_.find(row.id);
      if (place == rows_.end() || place->second.due != row.due)
        next = std::min(next, row.due - 1);
      continue;
    }
    const bool parked = is_parked(row.endpoint);
    if (parked || !(has_room(row) || admit_beyond_share(row))) {
      const auto from = std::min(row.due - 1, now - due_overlap);
      if (parked || fills_share(row.endpoint)) {
        due_lagging_.try_emplace(
            row.endpoint,
            lag{.partition = row.partition, .after = from, .since = from});
        due_turns_.add(row.endpoint, tenant_of(row.endpoint).value_or(0));
      } else {
        next = std::min(next, row.due - 1);
      }
      continue;
    }
    hold(row);
    out.push_back(row);
  }
  due_after_ = next;
  prune_oversized();
  return out;
}

std::vector<read_share> read_window::next_due_shares() const {
  std::vector<read_share> out;
  const int batch = share_batch();
  int coming = 0;
  const auto ready = due_turns_.next([this](std::int64_t endpoint) {
    const bool waits = is_parked(endpoint) || refill_limit(endpoint, true) <= 0;
    return waits ? std::nullopt : std::optional<std::uint64_t>{0};
  });
  for (const auto endpoint : ready) {
    if (coming >= batch)
      break;
    const auto& of = due_lagging_.at(endpoint);
    const int want =
        wanted(endpoint, static_cast<std::size_t>(coming),
               std::min(batch - coming, refill_limit(endpoint, true)));
    if (want == 0)
      continue;
    coming += want;
    // Rows that are already in the window may be returned again.
    out.push_back({of.partition, endpoint, of.after,
                   want + static_cast<int>(held_by(endpoint).rows)});
  }
  return out;
}

std::vector<delivery>
read_window::take_due_shares(std::span<const read_share> asked,
                             std::span<const delivery> rows, std::int64_t now) {
  std::unordered_map<std::int64_t, std::vector<const delivery*>> found;
  for (const auto& row : rows)
    found[row.endpoint].push_back(&row);
  std::vector<delivery> out;
  std::vector<std::int64_t> served(asked.size());
  std::ranges::transform(asked, served.begin(), &read_share::endpoint);
  due_turns_.served(served);
  for (const auto& one : asked) {
    const auto place = due_lagging_.find(one.endpoint);
    if (place == due_lagging_.end() || is_parked(one.endpoint))
      continue;
    const auto& due = found[one.endpoint];
    bool caught_up = std::ssize(due) < one.limit;
    int left = refill_limit(one.endpoint, true);
    auto after = now - due_overlap;
    for (const auto* row : due) {
      after = std::min(after, row->due - 1);
      if (is_known(row->id))
        continue;
      if (left-- == 0 || !has_room(*row)) {
        caught_up = false;
        break;
      }
      hold(*row);
      out.push_back(*row);
    }
    if (place->second.after != one.after)
      continue; // rewound while the query ran
    place->second.after = after;
    if (caught_up)
      end_due_lag(one.endpoint);
  }
  return out;
}

void read_window::end_due_lag(std::int64_t endpoint) {
  due_turns_.remove(endpoint);
  if (const auto own = due_lagging_.extract(endpoint))
    due_again_ = std::min({due_again_, own.mapped().after, own.mapped().since});
}

void read_window::reread_due(std::int64_t endpoint, std::int64_t due) {
  const auto own = due_lagging_.find(endpoint);
  auto& after = own == due_lagging_.end() ? due_again_ : own->second.after;
  after = std::min(after, due - 1);
}

bool read_window::is_parked(std::int64_t endpoint) const {
  const auto own = lagging_.find(endpoint);
  return own != lagging_.end() && own->second.parked;
}

} // namespace postrider
