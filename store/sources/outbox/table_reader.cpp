#include "store/sources/outbox/table_reader.hpp"

#include "store/sources/outbox/new_row_scan.hpp"
#include "store/sources/outbox/table_parking.hpp"
#include "store/sources/write_back/row_purge.hpp"

#include <algorithm>
#include <deque>
#include <unordered_set>
#include <utility>

namespace postrider::store {

namespace {

constexpr std::size_t read_ahead_rows = 100'000;
constexpr std::size_t read_ahead_bytes = std::size_t{8} << 20;

using id_set = std::unordered_set<std::string_view>;

class table_reader final : public outbox_reader {
public:
  table_reader(outbox_table table, const source_settings& source,
               const waiting_rows* followed)
      : table_{std::move(table)},
        parked_{table_},
        scan_{table_, {&parked_.rows(), followed}, source.strict},
        warnings_{table_.warnings()} {
    if (source.retain)
      purge_.emplace(table_, *source.retain);
  }

  std::vector<outbox_row> read(const outbox_limits& limits,
                               std::span<const std::string> failed) override {
    purge();
    const id_set excluded{failed.begin(), failed.end()};
    auto rows = read_queued(0, limits, excluded);
    if (rows.empty()) {
      scan(excluded);
      rows = read_queued(0, limits, excluded);
    }
    return rows;
  }

  /// Never scans, since that would find the skipped rows again.
  std::vector<outbox_row>
  read_ahead(std::size_t skip, const outbox_limits& limits,
             std::span<const std::string> failed) override {
    purge();
    return read_queued(skip, limits, {failed.begin(), failed.end()});
  }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    table_.complete(published);
    id_set done{published.begin(), published.end()};
    done.insert(failed.begin(), failed.end());
    const auto end =
        queue_.begin()
        + static_cast<std::ptrdiff_t>(std::min(handed_out_, queue_.size()));
    const auto kept_end =
        std::remove_if(queue_.begin(), end, [&](const queued_row& row) {
          return done.contains(row.id);
        });
    handed_out_ = static_cast<std::size_t>(kept_end - queue_.begin());
    queue_.erase(kept_end, end);
  }

  std::optional<outbox_row> find(const std::string& id,
                                 const outbox_limits& limits) override {
    return table_.find(id, limits);
  }

  outbox_backlog backlog(std::span<const std::string> failed) override {
    outbox_backlog out;
    for (const auto& row : read({.rows = 1, .payload = 0}, failed))
      out.lag = age_of(row, scanned_at_);
    return out;
  }

  parking* parked() override { return &parked_; }

  std::vector<std::string> take_warnings() override {
    return std::exchange(warnings_, {});
  }

  void interrupt() override { table_.interrupt(); }

private:
  struct queued_row {
    std::string id;
    std::string error; ///< why the id cannot be looked up
  };

  void purge() {
    if (auto warning = purge_ ? purge_->step() : std::nullopt)
      warnings_.push_back(*std::move(warning));
  }

  void scan(const id_set& excluded) {
    queue_.clear();
    scanned_at_ = std::chrono::system_clock::now();
    std::size_t bytes = 0;
    scan_.run(read_ahead_rows + excluded.size(), [&](outbox_row row) {
      if (bytes >= read_ahead_bytes || excluded.contains(row.id))
        return;
      bytes += row.id.size();
      queue_.push_back({std::move(row.id), std::move(row.error)});
    });
  }

  /// Reads the queued rows after `skip`. They stay queued; rows that are no
  /// longer pending are dropped. Stops before a locked row, or waits if it is
  /// first in the queue.
  std::vector<outbox_row> read_queued(std::size_t skip, outbox_limits room,
                                      const id_set& excluded) {
    std::vector<outbox_row> rows;
    std::vector<queued_row> kept;
    for (; kept.size() < skip && !queue_.empty(); queue_.pop_front())
      kept.push_back(std::move(queue_.front()));
    while (!queue_.empty() && rows.size() < room.rows
           && (rows.empty() || room.bytes > 0)) {
      auto fetched = fetch_front(room.rows - rows.size(), room);
      if (fetched.empty() && !kept.empty())
        break;
      if (fetched.empty())
        table_.wait_until_unlocked(queue_.front().id);
      for (auto& row : fetched) {
        if (row && !excluded.contains(row->id)) {
          room.bytes -= std::min(room.bytes, row_bytes(*row));
          rows.push_back(std::move(*row));
          kept.push_back(std::move(queue_.front()));
        }
        queue_.pop_front();
      }
    }
    handed_out_ = std::max(handed_out_, kept.size());
    queue_.insert(queue_.begin(), std::move_iterator{kept.begin()},
                  std::move_iterator{kept.end()});
    return rows;
  }

  /// One element for each of at most `count` queued rows; none if the first is
  /// locked.
  std::vector<std::optional<outbox_row>>
  fetch_front(std::size_t count, const outbox_limits& room) {
    if (const auto& first = queue_.front(); !first.error.empty()) {
      outbox_row row;
      row.id = first.id;
      row.error = first.error;
      return {std::move(row)};
    }
    // Rows beyond the byte limit are transferred and discarded, so ask for
    // about as many as fit.
    count = std::min({count, queue_.size(), room.bytes / typical_bytes_ + 1});
    std::vector<std::string> ids;
    for (std::size_t i = 0; i < count && queue_[i].error.empty(); ++i)
      ids.push_back(queue_[i].id);
    // Without payloads, the rows are not going to be published.
    if (room.payload > 0)
      ids.resize(table_.unlocked_prefix(ids).size());
    if (ids.empty())
      return {};
    auto rows = table_.fetch_pending(ids, room);
    std::size_t bytes = 0;
    for (const auto& row : rows)
      bytes += row ? row_bytes(*row) : 0;
    if (room.payload > 0)
      typical_bytes_ = std::max(bytes / rows.size(), typical_bytes_ / 8) + 1;
    return rows;
  }

  outbox_table table_;
  table_parking parked_;
  new_row_scan scan_;
  std::vector<std::string> warnings_;
  std::optional<row_purge> purge_;
  std::deque<queued_row> queue_;
  std::size_t handed_out_ = 0; ///< how much of `queue_` the caller has seen
  std::size_t typical_bytes_ = std::size_t{1} << 20;
  std::chrono::system_clock::time_point scanned_at_;
};

} // namespace

std::unique_ptr<outbox_reader> make_table_reader(outbox_table table,
                                                 const source_settings& source,
                                                 const waiting_rows* followed) {
  return std::make_unique<table_reader>(std::move(table), source, followed);
}

} // namespace postrider::store
