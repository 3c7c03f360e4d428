#pragma once

#include "store/sources/outbox/outbox_reader.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace postrider::store {

/// What an operator wants done with a failed row.
enum class failure_request : std::uint8_t { none, retry, discard };

struct failed_row {
  std::string id;
  std::string reason;
  failure_request requested = failure_request::none;
};

/// The failed rows of one source, as its owner sees them. Any call may throw
/// `store::error`.
class failure_log {
public:
  virtual ~failure_log() = default;

  /// In the order in which they first failed.
  virtual std::vector<failed_row> list() = 0;
  /// Adds or replaces the record of a row, and ends a request to retry it.
  virtual void record(const outbox_row& row, const std::string& reason,
                      bool keep_copy) = 0;
  virtual std::optional<outbox_row> copy_of(const std::string& id) = 0;
  virtual void remove(const std::string& id) = 0;
  /// The source's other records, under the same lease.
  virtual source_journal* journal() { return nullptr; }
};

} // namespace postrider::store
