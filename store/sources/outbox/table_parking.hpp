#pragma once

#include "store/sources/outbox/outbox_table.hpp"
#include "store/sources/outbox/waiting_rows.hpp"
#include "store/sources/parking.hpp"

#include <deque>
#include <map>

namespace postrider::store {

/// Parks rows where they are: they stay pending in their table, and only their
/// ids are kept in memory. The next owner finds them again in their order.
class table_parking final : public parking {
public:
  explicit table_parking(outbox_table& table) : table_{table} {}

  /// The rows that scans have to leave out.
  const waiting_rows& rows() const { return rows_; }

  bool is_available() override { return true; }
  std::vector<std::string> tenants() override;
  parked_size size_of(const std::string& tenant) override;
  parked_size total() override;
  void add(std::span<const parked_row> rows) override;
  /// Forgets the rows that are no longer pending, and stops at a locked one.
  std::vector<outbox_row> first(const std::string& tenant,
                                const outbox_limits& limits) override;
  void remove(const std::string& tenant, std::size_t count) override;

private:
  outbox_table& table_;
  std::map<std::string, std::deque<std::string>> ids_; ///< by tenant
  waiting_rows rows_;
};

} // namespace postrider::store
