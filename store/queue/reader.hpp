#pragma once

#include "core/model.hpp"
#include "core/ordering/late_watch.hpp"
#include "store/database.hpp"
#include "store/queue/endings.hpp"
#include "store/secrets/sealing.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace postrider::store {

/// What PostgreSQL says of running transactions: `pg_current_snapshot()`, and
/// those from its `xmax` on, which it does not list.
struct snapshot {
  std::uint64_t xmin = 0;
  std::uint64_t xmax = 0; ///< one past the highest that has ended
  /// Those in [xmin, xmax) that still run.
  std::vector<std::uint64_t> running;
  /// The next id to be given out: those from `xmax` to it are not listed and
  /// may be running.
  std::uint64_t next = 0;
};

struct new_rows {
  snapshot seen;
  /// Highest delivery id ever given out, read no later than `seen`.
  std::int64_t allocated = 0;
  std::vector<delivery> rows; ///< by id
  bool distributed = false;   ///< the database is on Citus
  std::int64_t endpoints_version = 0; ///< the highest; 0 if it was not read
  /// Older than `seen`. Set now and then while a transaction stays open.
  std::optional<publishers> publishing{};
};

/// The share of one endpoint that lags behind the node's cursor.
struct lagging {
  std::uint16_t partition = 0;
  std::int64_t endpoint = 0;
  std::int64_t after = 0; ///< rows with a higher id are wanted
  std::int32_t room = 0;  ///< at most this many
  bool held = false;      ///< those that are held too
  bool unattempted = false; ///< only deliveries without an attempt
};

/// An endpoint whose health wants attention now.
struct health_notice {
  std::int64_t endpoint = 0;
  std::uint16_t partition = 0;
  bool held = false; ///< something is held for it
};

struct due_rows {
  /// Microseconds of the database's clock at the moment of reading.
  std::int64_t now = 0;
  std::vector<delivery> rows; ///< by due time; at most `limit`
  /// Due time of the last row in microseconds; `now` when fewer than `limit`.
  std::int64_t upto = 0;
};

struct swept_rows {
  std::vector<delivery> rows; ///< by id
  /// The id up to which all were looked at; the highest there can be when that
  /// was the end of the partition.
  std::int64_t upto = 0;
  /// The due time after which `sweep_retries` continues; 0 at the end.
  std::int64_t retries_upto = 0;
  /// How many of the partitions that come next have nothing to sweep.
  int empty_ahead = 0;
};

/// What a reader with nothing to do has seen last.
struct read_state {
  std::vector<std::uint16_t> partitions;
  std::int64_t allocated = 0;
  std::int64_t endpoints_version = 0;
  std::int64_t due_after = 0; ///< as for `read_due`

  bool operator==(const read_state&) const = default;
};

/// A delivery of an endpoint with strict ordering or sequence numbers.
struct stream_row {
  delivery row;
  std::int64_t scope = 0;
  bool strict = false;
  bool numbered = false;
  /// Up to this id the reader has seen every commit. The same for all rows.
  std::int64_t committed_upto = 0;
};

/// What the database adds to such a delivery; 0 where there is nothing.
struct stream_place {
  std::int64_t sequence = 0;
  std::int64_t stream_order = 0;
  std::int64_t after = 0; ///< see `delivery::after`
  bool after_is_due = false;
};
using stream_places = std::unordered_map<std::int64_t, stream_place>;

/// An event whose headers may be too large to load many at a time.
struct bulky_event {
  uuid id;
  std::string tenant;
};

/// What loading an endpoint costs.
struct settings_size {
  std::int64_t endpoint = 0;
  std::string tenant;
  std::int64_t group = 0; ///< its order group; 0: none
  std::size_t bytes = 0;
};

/// Set-based reads of the hot table, on a connection of its own with the plan
/// pinned to ordered index walks. Only `places` and `end` write or lock. Throws
/// `error`; not thread-safe. After a throw the next call connects again.
class reader {
public:
  explicit reader(database where);
  ~reader();

  /// The cheap question of an idle poll: `allocated` and `seen`, no rows. On a
  /// connection that was opened since `start_of` this and the reads by id
  /// throw: the server may have crashed, or be another, and may give out ids
  /// and transactions once more that were seen already.
  new_rows peek();

  /// Whether no id was drawn and no endpoint changed since `seen`, and no
  /// delivery is due or has expired. While nothing commits on the server, this
  /// reads no table. Not for Citus, whose workers commit by themselves.
  bool is_quiet(const read_state& seen);

  /// The lowest id of a queued row in these partitions, less one; `allocated`
  /// when there is none. Walks the head of each partition's index: for the
  /// start and for takeovers only.
  std::int64_t start_of(std::span<const std::uint16_t> partitions);

  /// Queued rows with `after < id <= upto` of these partitions, without those
  /// of the endpoints in `skip`; the lowest `limit` ids.
  new_rows read(std::span<const std::uint16_t> partitions, std::int64_t after,
                std::int64_t upto, std::span<const std::int64_t> skip,
                int limit);
  /// The first of those rows. Asks each of the other endpoints for its first,
  /// and walks past none: for many rows that are nearly all left out.
  new_rows leap(std::span<const std::uint16_t> partitions, std::int64_t after,
                std::int64_t upto, std::span<const std::int64_t> skip);

  /// Queued rows of lagging endpoints up to the id `upto`, by the index on
  /// (endpoint, id).
  std::vector<delivery> read_lagging(std::span<const lagging> wanted,
                                     std::int64_t upto);

  /// Rows that became due in (`after`, now], oldest first. `after` in
  /// microseconds of the database's clock.
  due_rows read_due(std::span<const std::uint16_t> partitions,
                    std::int64_t after, std::span<const std::int64_t> skip,
                    int limit);
  /// The same for single endpoints, each from its own due time `after`.
  due_rows read_due(std::span<const lagging> wanted);

  /// Endpoints of these partitions for which a trial is due, an incident ends
  /// or what was held is to go out; at most `limit` of each kind.
  std::vector<health_notice>
  health_due(std::span<const std::uint16_t> partitions, int limit);

  /// The slow full sweep: looks at the first `limit` rows of one partition with
  /// `id > after`, and returns those that are queued or due now.
  swept_rows sweep(std::uint16_t partition, std::int64_t after, int limit);
  /// `sweep` leaves out the rows below the queue's floor. This covers the
  /// retries among them: it looks at about `limit` rows that are due after the
  /// time `after`, and adds what `sweep` would have returned.
  void sweep_retries(std::span<const std::uint16_t> partitions,
                     std::int64_t after, int limit, swept_rows& into);
  /// How many of these, from the first on, have no row that `sweep` would look
  /// at. Not for Citus.
  int count_empty(std::span<const std::uint16_t> partitions);

  /// Contents by id, in one statement. Unknown ids are absent, and so is what
  /// can't be sent as it stands. With `bulky`, those that may have over 2 KiB
  /// of headers are added to it instead.
  std::unordered_map<uuid, event_ptr>
  events(std::span<const uuid> ids, std::vector<bulky_event>* bulky = nullptr);
  /// Its `payload` is null. Null if `events` would leave it out.
  event_ptr event_without_payload(const uuid& id);

  /// Numbers the rows that need it, on a second connection, and finds their
  /// predecessors.
  stream_places places(std::span<const stream_row> rows);

  /// Ends those that still have their reason, on the second connection, and
  /// returns them.
  std::vector<ending> end(const uuid& node, const owner_endings& asked);

  /// The `sequence_offset` of each, by id.
  std::unordered_map<std::int64_t, std::int64_t>
  sequence_offsets(std::span<const delivery> rows);

  /// Endpoints by key, deleted ones too; absent when there is no such row.
  /// A URL or header that can't be used leaves it without a target, and so do
  /// secrets of which none can be used; one that is sealed with a key that is
  /// not at hand makes it locked.
  std::vector<endpoint_ptr> endpoints(std::span<const std::int64_t> ids);

  /// Endpoints whose version is above `version`, lowest first, at most `limit`
  /// of them. Versions commit in order.
  std::vector<endpoint_ptr> endpoints_since(std::int64_t version, int limit);
  /// The sizes of those, in the same order.
  std::vector<settings_size> sizes_since(std::int64_t version, int limit);
  /// In no order. An order group's member has the size of the whole group.
  std::vector<settings_size> sizes_of(std::span<const std::int64_t> ids);
  /// The highest version given out.
  std::int64_t endpoint_version();

  /// Those that were locked when they were read last, and are no more. Asks
  /// every few seconds, and only where there are any.
  std::vector<endpoint_ptr> unlocked();
  /// How many are.
  std::size_t locked() const;

  /// Secrets are opened with these, as they are at the time of each read.
  void use_secret_keys(secret_keys_ptr keys);
  /// The same with master keys that stay, 32 bytes each.
  void use_secret_key(std::string_view keys);

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
