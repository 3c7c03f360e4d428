#include "core/ordering/recent_outcomes.hpp"

namespace postrider {

void recent_outcomes::note(std::int64_t scope, const delivery& row, bool ended,
                           std::uint64_t write) {
  // `after` never names a queued row, and always finds any other.
  const bool queued = row.due == 0 && !row.held;
  if (ended == queued)
    return;
  const key of{scope, row.stream, ended ? row.id : row.position()};
  (ended ? ended_ : open_).insert_or_assign(of, write);
  writes_.push_back({of, write, std::nullopt});
}

void recent_outcomes::forget(std::int64_t scope, const delivery& row) {
  open_.erase({scope, row.stream, row.position()});
  ended_.erase({scope, row.stream, row.id});
}

void recent_outcomes::expire(std::uint64_t written, time_point now,
                             time_point read_at) {
  while (written_ < writes_.size() && writes_[written_].write <= written)
    writes_[written_++].written_by = now;
  for (; written_ > 0 && writes_.front().written_by < read_at; --written_) {
    const auto& oldest = writes_.front();
    for (auto* entries : {&open_, &ended_})
      if (const auto entry = entries->find(oldest.of);
          entry != entries->end() && entry->second == oldest.write)
        entries->erase(entry);
    writes_.pop_front();
  }
}

bool recent_outcomes::has_open_before(std::int64_t scope,
                                      const delivery& row) const {
  const auto first = open_.lower_bound({scope, row.stream, 0});
  return first != open_.end()
         && first->first < key{scope, row.stream, row.position()};
}

bool recent_outcomes::predecessor_ended(std::int64_t scope,
                                        const delivery& row) const {
  return ended_.contains({scope, row.stream, row.after});
}

} // namespace postrider
