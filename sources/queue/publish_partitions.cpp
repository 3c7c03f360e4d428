#include "sources/queue/publish_partitions.hpp"

#include "sources/queue/message_row.hpp"

#include <algorithm>
#include <future>
#include <iterator>

namespace postrider::sources {

namespace {

using row_span = std::span<store::outbox_row>;

constexpr std::size_t rows_per_commit = 1000;
/// More than ingest has connections by default, so that one group's rows are
/// converted while another's are committed.
constexpr std::size_t partition_groups = 4;

/// Cuts the rows between partitions into groups of similar
/// size.
std::vector<row_span> group_by_partition(row_span rows) {
  const auto share = (rows.size() + partition_groups - 1) / partition_groups;
  std::vector<row_span> out;
  while (!rows.empty()) {
    auto size = std::min(share, rows.size());
    while (size < rows.size()
           && partition_of(rows[size]) == partition_of(rows[size - 1]))
      ++size;
    out.push_back(rows.first(size));
    rows = rows.subspan(size);
  }
  return out;
}

void append_outcome(batch_outcome& to, batch_outcome part) {
  std::ranges::move(part.rows, std::back_inserter(to.rows));
  if (to.state == source_state::running) {
    to.state = part.state;
    to.error = std::move(part.error);
    to.limit = std::move(part.limit);
  }
}

} // namespace

batch_outcome publish_partitions(row_span rows, const source_settings& source,
                                 const event_rules& rules,
                                 const ingest_port& ingest) {
  const auto publish_all = [&](std::span<const store::outbox_row> all) {
    batch_outcome sum;
    for (std::size_t at = 0; at < all.size() && sum.rows.size() == at;
         at += rows_per_commit)
      append_outcome(
          sum, publish_rows(
                   all.subspan(at, std::min(rows_per_commit, all.size() - at)),
                   source, rules, ingest));
    return sum;
  };
  if (rows.size() <= rows_per_commit)
    return publish_all(rows);
  const auto groups = group_by_partition(rows);
  std::vector<std::future<batch_outcome>> running;
  running.reserve(groups.size());
  for (const auto group : groups)
    running.push_back(std::async(std::launch::async, publish_all, group));
  batch_outcome out;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    auto part = running[i].get();
    // Moves its finished rows before what the earlier groups have left over.
    auto* const first = groups[i].data();
    std::rotate(rows.data() + out.rows.size(), first, first + part.rows.size());
    append_outcome(out, std::move(part));
  }
  return out;
}

} // namespace postrider::sources
