#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <vector>

namespace postrider::targets::kafka {

/// Offsets by partition.
using offset_map = std::map<std::int32_t, std::int64_t>;

/// For each partition of a topic, the offset from which a new consumer would
/// have to read, and what the group has of that.
class offset_book {
public:
  static constexpr std::int64_t unknown = -1;

  /// `remembered` is what `positions` returned earlier.
  explicit offset_book(std::vector<std::int64_t> remembered = {})
      : remembered_{std::move(remembered)} {}

  std::int32_t partitions() const {
    return static_cast<std::int32_t>(partitions_.size());
  }
  /// Adds the next partition, and returns where to read it from. The group's
  /// offset wins, since an operator or an older node may have moved it.
  std::int64_t add_partition(std::int64_t of_group);

  void note_received(std::int32_t partition, std::int64_t offset);
  void note_acknowledged(std::int32_t partition, std::int64_t offset);
  /// The end can lie beyond the last record, after the markers of transactions
  /// and the records of aborted ones.
  void note_end(std::int32_t partition, std::int64_t offset);
  /// Has an offset committed again, so that it does not expire, unless someone
  /// else has changed it.
  void note_group_offset(std::int32_t partition, std::int64_t of_group);

  /// The offsets to commit now, which then count as committed.
  offset_map take_commits();
  /// The known offsets that the group turned out not to have.
  offset_map take_vanished();
  std::vector<std::int64_t> positions() const;

private:
  struct partition_state {
    std::int64_t next = unknown;
    std::int64_t committed = unknown;
    std::int64_t end = unknown; ///< if no record has arrived since
    std::size_t unacknowledged = 0;

    void skip_to_end();
  };

  partition_state& at(std::int32_t partition) {
    return partitions_.at(static_cast<std::size_t>(partition));
  }

  std::vector<std::int64_t> remembered_;
  std::vector<partition_state> partitions_;
  offset_map vanished_;
};

} // namespace postrider::targets::kafka
