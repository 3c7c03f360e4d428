#include "targets/kafka/offset_book.hpp"

#include <algorithm>
#include <utility>

namespace postrider::targets::kafka {

void offset_book::partition_state::skip_to_end() {
  if (unacknowledged == 0 && end != unknown)
    next = end;
}

std::int64_t offset_book::add_partition(std::int64_t of_group) {
  const auto index = partitions_.size();
  auto& added = partitions_.emplace_back();
  if (of_group >= 0)
    added.next = added.committed = of_group;
  else if (index < remembered_.size() && remembered_[index] >= 0)
    added.next = vanished_[partitions() - 1] = remembered_[index];
  return added.next;
}

void offset_book::note_received(std::int32_t partition, std::int64_t offset) {
  auto& state = at(partition);
  state.end = unknown;
  if (state.unacknowledged++ == 0)
    state.next = offset;
}

void offset_book::note_acknowledged(std::int32_t partition,
                                    std::int64_t offset) {
  auto& state = at(partition);
  --state.unacknowledged;
  state.next = offset + 1;
  state.skip_to_end();
}

void offset_book::note_end(std::int32_t partition, std::int64_t offset) {
  at(partition).end = offset;
  at(partition).skip_to_end();
}

void offset_book::note_group_offset(std::int32_t partition,
                                    std::int64_t of_group) {
  auto& state = at(partition);
  if (of_group < 0 && state.committed != unknown)
    vanished_[partition] = state.next;
  if (of_group < 0 || of_group == state.committed)
    state.committed = unknown;
}

offset_map offset_book::take_commits() {
  offset_map out;
  for (std::int32_t i = 0; i < partitions(); ++i)
    if (auto& state = at(i); state.next != state.committed)
      out[i] = state.committed = state.next;
  return out;
}

offset_map offset_book::take_vanished() {
  return std::exchange(vanished_, {});
}

std::vector<std::int64_t> offset_book::positions() const {
  // Outdated metadata may list fewer partitions than an earlier owner read.
  auto out = remembered_;
  out.resize(std::max(out.size(), partitions_.size()));
  std::ranges::transform(partitions_, out.begin(), &partition_state::next);
  return out;
}

} // namespace postrider::targets::kafka
