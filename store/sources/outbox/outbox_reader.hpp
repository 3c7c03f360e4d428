#pragma once

#include "core/source_settings.hpp"
#include "core/source_status.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

class parking;
class source_journal;

/// A row of an application's outbox as UTF-8 text. Absent values are null or
/// have no column. A binary id is in UUID form or hexadecimal.
struct outbox_row {
  std::string id;
  std::optional<std::string> type;
  std::optional<std::string> payload; ///< the stored bytes
  std::optional<std::string> tenant;
  std::optional<std::string> ordering_key;
  std::optional<std::string> kind;
  std::optional<std::string> headers;
  std::optional<std::string> content_type;
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> occurred_at;
  /// Why the row could not be read whole, such as an oversized payload.
  std::string error;
};

struct outbox_limits {
  std::size_t rows = 1000;
  /// A batch ends with the row that reaches this many payload bytes. Other
  /// values count if they exceed 1 KiB.
  std::size_t bytes = std::size_t{8} << 20;
  /// A larger payload is not transferred; its row has an `error`.
  std::size_t payload = std::size_t{1} << 20;
};

struct outbox_backlog {
  std::chrono::milliseconds lag{0}; ///< age of the oldest unpublished row
  std::optional<std::int64_t> retained_wal_bytes;
};

/// Why a reader has no rows although it may not be caught up. It is `running`
/// if the server is still looking for them.
struct outbox_wait {
  source_state state = source_state::starting;
  std::string reason;
};

/// One connection to an application's outbox. Blocking, with a timeout on every
/// call; used by one thread. Any call may throw `store::error`, whose text
/// names the cause and holds no password; the reader must then be discarded.
class outbox_reader {
public:
  virtual ~outbox_reader() = default;

  /// Called once, first. Creates a missing publication and slot. The journal
  /// outlives the reader; without one, a lost slot goes unnoticed.
  virtual void start(source_journal*) {}
  /// Called last, unless a call has thrown. Records what is not yet recorded.
  virtual void finish() {}
  /// The first rows that are not acknowledged, in order. Rows that were read
  /// but not acknowledged come again. A table reader leaves out the ids in
  /// `failed`. Waits at most 100 ms for rows.
  virtual std::vector<outbox_row> read(const outbox_limits& limits,
                                       std::span<const std::string> failed) = 0;
  /// Like `read`, after the first `skip` rows that are not acknowledged, which
  /// the caller has. It may return none although more are waiting.
  virtual std::vector<outbox_row>
  read_ahead(std::size_t /*skip*/, const outbox_limits&,
             std::span<const std::string> /*failed*/) {
    return {};
  }
  /// Concerns rows that were read, or that of `find`. `published` are marked or
  /// deleted; `failed` are recorded by the caller and stay in the table. The
  /// slot advances past the rows of both lists, which together are a prefix.
  virtual void acknowledge(std::span<const std::string> published,
                           std::span<const std::string> failed) = 0;
  /// The current state of a row, for a retry; nothing if it was deleted.
  virtual std::optional<outbox_row> find(const std::string& id,
                                         const outbox_limits& limits) = 0;
  virtual outbox_backlog backlog(std::span<const std::string> failed) = 0;
  /// Where rows can wait while later ones are read; null if nowhere. Pass such
  /// rows to `acknowledge` as `failed`.
  virtual parking* parked() { return nullptr; }
  /// As of the last `read`.
  virtual std::optional<outbox_wait> waiting() { return std::nullopt; }
  /// Warnings for the operator since the last call; each is logged.
  virtual std::vector<std::string> take_warnings() { return {}; }
  /// Makes a blocked call on another thread throw soon.
  virtual void interrupt() = 0;
};

/// Connects and checks the table. Throws `store::error`.
std::unique_ptr<outbox_reader> open_outbox(const source_settings& source);

struct outbox_check {
  /// One line for each problem with the connection, table, columns, grants or
  /// server settings, naming it and its fix.
  std::vector<std::string> problems;
  /// Empty unless an earlier release read the table differently.
  std::string upgrade_warning = {};
};

/// Changes nothing and does not throw.
outbox_check check_outbox(const source_settings& source);

} // namespace postrider::store
