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
/// More than ingest has connections by default, so that one group's rows are
/// converted while another's are committed.
constexpr std::size_t partition_groups = 4;

/// Lists of similar size that share no partition.
std::array<row_list, partition_groups> split_by_partition(row_list rows) {
  std::map<std::string, row_list> partitions;
  for (auto& row : rows) {
    auto& own = partitions[std::string{partition_of(row)}];
    own.push_back(std::move(row));
  }
  std::array<row_list, partition_groups> out;
  for (auto& [name, own] : partitions)
    std::ranges::move(own, std::back_inserter(*std::ranges::min_element(
                               out, {}, std::ranges::size)));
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
  auto groups = split_by_partition(std::exchange(rows, {}));
  std::array<std::future<batch_outcome>, partition_groups> running;
  for (std::size_t i = 0; i < groups.size(); ++i)
    running[i] =
        std::async(std::launch::async, publish_all, std::span{groups[i]});
  batch_outcome out;
  row_list left_over;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    auto part = running[i].get();
    const auto end = groups[i].begin() + std::ssize(part.rows);
    std::move(groups[i].begin(), end, std::back_inserter(rows));
    std::move(end, groups[i].end(), std::back_inserter(left_over));
    append_outcome(out, std::move(part));
  }
  std::ranges::move(left_over, std::back_inserter(rows));
  return out;
}

} // namespace postrider::sources
