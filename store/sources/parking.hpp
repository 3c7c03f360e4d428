#pragma once

#include "store/sources/outbox/outbox_reader.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

struct parked_row {
  std::string tenant;
  const outbox_row* row;
};

struct parked_size {
  std::size_t rows = 0;
  std::size_t bytes = 0;
};

/// Rows that a source has read past, in one queue for each tenant. Blocking,
/// for one thread. Any call may throw `store::error`.
class parking {
public:
  /// What a row counts besides its stored values. It bounds their number.
  static constexpr std::size_t row_overhead = 1024;

  virtual ~parking() = default;

  /// False while a node runs that would not find the rows.
  virtual bool is_available() = 0;
  /// Those that have rows.
  virtual std::vector<std::string> tenants() = 0;
  virtual parked_size size_of(const std::string& tenant) = 0;
  virtual parked_size total() = 0;

  /// Once it returns, the rows cannot be lost.
  virtual void add(std::span<const parked_row> rows) = 0;
  /// The tenant's oldest rows. There may be none although some are parked.
  virtual std::vector<outbox_row> first(const std::string& tenant,
                                        const outbox_limits& limits) = 0;
  /// Removes the first `count` rows that the last call of `first` returned.
  virtual void remove(const std::string& tenant, std::size_t count) = 0;
};

} // namespace postrider::store
