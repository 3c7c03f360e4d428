#pragma once

#include "store/sources/write_back/outcome_watch.hpp"

#include <unordered_set>

namespace postrider::store {

/// Reads a table whose rows are marked only after they were delivered. It has a
/// connection to Postrider's database as well, and writes outcomes in `read`.
class write_back_reader final : public outbox_reader {
public:
  write_back_reader(const source_settings& source,
                    const std::string& database_url);

  /// Must be called between publishing rows and acknowledging them. Rows that
  /// are not passed here are marked at once.
  void follow(std::span<published_row> rows);
  /// Writes the outcomes of all followed rows, if there is time.
  void write_all(outcome_watch::clock::time_point until) {
    watch_.finish_sweep(until);
  }

  std::vector<outbox_row> read(const outbox_limits& limits,
                               std::span<const std::string> failed) override;
  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override;
  std::optional<outbox_row> find(const std::string& id,
                                 const outbox_limits& limits) override {
    return rows_->find(id, limits);
  }
  outbox_backlog backlog(std::span<const std::string> failed) override;
  parking* parked() override { return rows_->parked(); }
  std::vector<std::string> take_warnings() override;
  void interrupt() override { rows_->interrupt(); }

private:
  bool is_full() const {
    return follower_.waiting().size() >= waiting_rows::limit;
  }

  outbox_table table_;
  catalog db_;
  row_ledger ledger_;
  row_follower follower_;
  outcome_watch watch_;
  std::unique_ptr<outbox_reader> rows_;
  std::unordered_set<std::string> just_followed_;
  bool has_warned_ = false;
};

} // namespace postrider::store
