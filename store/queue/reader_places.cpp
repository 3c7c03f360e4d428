#include "store/history/history_watch.hpp"
#include "store/queue/reader.hpp"
#include "store/queue/reader_impl.hpp"
#include "store/queue/stream_statements.hpp"

#include <map>

namespace postrider::store {

namespace {

void number(pg::connection& link, std::span<const stream_row> rows,
            stream_places& out) {
  pg::array partitions{pg::type::int2};
  pg::array ids{pg::type::int8};
  pg::array scopes{pg::type::int8};
  pg::array streams{pg::type::int8};
  pg::array endpoints{pg::type::int8};
  for (const auto& one : rows)
    if (one.numbered && one.row.sequence == 0) {
      partitions.int2(static_cast<std::int16_t>(one.row.home()));
      ids.int8(one.row.id);
      scopes.int8(one.scope);
      streams.int8(one.row.stream);
      endpoints.int8(one.row.endpoint);
    }
  if (ids.size() == 0)
    return;
  pg::params given;
  given.add(partitions).add(ids).add(scopes).add(streams).add(endpoints);
  given.int8(rows.front().committed_upto);
  const auto found = link.run(statements::number_deliveries, given);
  for (int row = 0; row < found.size(); ++row)
    out[found.int8(row, 0)] = {found.int8(row, 1), found.int8(row, 2)};
  if (const auto history = history_watch::of(link.where());
      history && found.size() > 0)
    for (const auto& one : rows)
      if (one.row.id == found.int8(0, 0))
        history->note_number(one.scope, one.row.stream, found.int8(0, 1));
}

std::multimap<std::int64_t, std::int64_t>
blocking_members(pg::connection& link, std::span<const stream_row> rows) {
  std::set<std::int64_t> strict;
  for (const auto& one : rows)
    if (one.strict)
      strict.insert(one.row.endpoint);
  std::multimap<std::int64_t, std::int64_t> out;
  if (strict.empty())
    return out;
  const auto found = link.run(
      statements::blocking_members,
      pg::params{}.add(array_of(std::vector(strict.begin(), strict.end()))));
  for (int row = 0; row < found.size(); ++row)
    out.emplace(found.int8(row, 0), found.int8(row, 1));
  return out;
}

pg::rows
query_blockers(pg::connection& link, const std::vector<delivery>& rows,
               const std::multimap<std::int64_t, std::int64_t>& members) {
  pg::array ids{pg::type::int8};
  pg::array endpoints{pg::type::int8};
  pg::array streams{pg::type::int8};
  pg::array positions{pg::type::int8};
  for (const auto& row : rows)
    for (auto [member, end] = members.equal_range(row.endpoint); member != end;
         ++member) {
      ids.int8(row.id);
      endpoints.int8(member->second);
      streams.int8(row.stream);
      positions.int8(row.position());
    }
  return link.run(
      statements::blockers,
      pg::params{}.add(ids).add(endpoints).add(streams).add(positions));
}

/// Asks for the last row of each stream. If nothing blocks that one, nothing
/// blocks the others.
void keep_blocked_streams(
    pg::connection& link, std::vector<delivery>& rows,
    const std::multimap<std::int64_t, std::int64_t>& members) {
  std::map<std::pair<std::int64_t, std::int64_t>, delivery> last;
  for (const auto& row : rows)
    if (auto& latest = last[{row.endpoint, row.stream}];
        latest.position() < row.position())
      latest = row;
  std::vector<delivery> asked;
  asked.reserve(last.size());
  for (const auto& entry : last)
    asked.push_back(entry.second);
  const auto found = query_blockers(link, asked, members);
  std::set<std::int64_t> blocked;
  for (int row = 0; row < found.size(); ++row)
    blocked.insert(found.int8(row, 0));
  std::erase_if(rows, [&](const delivery& row) {
    return !blocked.contains(last.at({row.endpoint, row.stream}).id);
  });
}

void find_blockers(pg::connection& link, std::span<const stream_row> rows,
                   stream_places& out) {
  const auto members = blocking_members(link, rows);
  if (members.empty())
    return;
  std::vector<delivery> candidates;
  for (const auto& one : rows)
    if (members.contains(one.row.endpoint)) {
      auto& row = candidates.emplace_back(one.row);
      if (const auto numbered = out.find(row.id); numbered != out.end())
        row.stream_order = numbered->second.stream_order;
    }
  keep_blocked_streams(link, candidates, members);
  if (candidates.empty())
    return;
  const auto found = query_blockers(link, candidates, members);
  std::map<std::int64_t, std::int64_t> latest; // position of any member's
  for (int row = 0; row < found.size(); ++row) {
    const auto id = found.int8(row, 0);
    if (found.int8(row, 1) <= latest[id])
      continue;
    latest[id] = found.int8(row, 1);
    out[id].after = found.int8(row, 2);
    out[id].after_is_due = found.boolean(row, 3);
  }
}

} // namespace

stream_places reader::places(std::span<const stream_row> rows) {
  stream_places out;
  number(impl_->writer, rows, out);
  find_blockers(impl_->link, rows, out);
  return out;
}

std::unordered_map<std::int64_t, std::int64_t>
reader::sequence_offsets(std::span<const delivery> rows) {
  pg::array partitions{pg::type::int2};
  pg::array ids{pg::type::int8};
  for (const auto& row : rows) {
    partitions.int2(static_cast<std::int16_t>(row.home()));
    ids.int8(row.id);
  }
  const auto found = impl_->link.run(statements::sequence_offsets,
                                     pg::params{}.add(partitions).add(ids));
  std::unordered_map<std::int64_t, std::int64_t> out;
  for (int row = 0; row < found.size(); ++row)
    out[found.int8(row, 0)] = found.int8(row, 1);
  return out;
}

} // namespace postrider::store
