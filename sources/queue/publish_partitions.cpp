#include "sources/queue/publish_partitions.hpp"

#include "sources/queue/message_row.hpp"

#include <algorithm>
#include <array>
#include <future>
#include <iterator>
#include <map>

namespace postrider::sources {

namespace {

using row_list = std::vector<store::outbox_row>;

constexpr std::size_t rows_per_commit = 1000;

/// Two lists of similar size that share no partition.
std::array<row_list, 2> split_by_partition(row_list rows) {
  std::map<std::string, row_list> partitions;
  for (auto& row : rows) {
    auto& own = partitions[std::string{partition_of(row)}];
    own.push_back(std::move(row));
  }
  std::array<row_list, 2> out;
  for (auto& [name, own] : partitions)
    std::ranges::move(
        own,
        std::back_inserter(out[0].size() <= out[1].size() ? out[0] : out[1]));
  return out;
}

void append_outcome(batch_outcome& to, batch_outcome part) {
  std::ranges::move(part.rows, std::back_inserter(to.rows));
  if (to.state == source_state::running) {
    to.state = part.state;
    to.error = std::move(part.error);
  }
}

} // namespace

batch_outcome publish_partitions(row_list& rows, const source_settings& source,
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
  auto halves = split_by_partition(std::exchange(rows, {}));
  auto second =
      std::async(std::launch::async, [&] { return publish_all(halves[1]); });
  auto out = publish_all(halves[0]);
  const auto done_of_first = std::ssize(out.rows);
  append_outcome(out, second.get());
  rows = std::move(halves[0]);
  rows.insert(rows.begin() + done_of_first,
              std::make_move_iterator(halves[1].begin()),
              std::make_move_iterator(halves[1].end()));
  return out;
}

} // namespace postrider::sources
