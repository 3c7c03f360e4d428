#pragma once

#include "core/batch_limits.hpp"
#include "core/crypto/signature.hpp"
#include "core/destination.hpp"
#include "core/endpoint_extras.hpp"
#include "core/endpoint_fields.hpp"
#include "core/health/health.hpp"
#include "core/http/header.hpp"
#include "core/http/url.hpp"
#include "core/public_id.hpp"
#include "core/retry/outcome.hpp"
#include "core/retry/retry.hpp"
#include "core/retry/retry_statuses.hpp"
#include "core/schema/payload_rules.hpp"
#include "core/uuid.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace postrider {

namespace templates {
struct request_template;
}

using bytes_ptr = std::shared_ptr<const std::string>;

/// How first attempts to an endpoint follow each other (G3).
enum class ordering : std::uint8_t {
  none,   ///< freely, up to the endpoint's limit
  fifo,   ///< one at a time in each stream; a failed one leaves the line
  strict, ///< as `fifo`, but a failed one blocks its stream
};

/// The health of an endpoint as it stands in the database.
struct health_record {
  health of;
  /// Rises with each change; 0 for one that was never anything but healthy.
  std::int64_t revision = 0;
  bool paused = false;    ///< by an operator
  bool shedding = false;  ///< new deliveries are cancelled, not held
  bool releasing = false; ///< what was held is on its way out
  bool resuming = false;  ///< an operator's word that waits for the holder
  /// The receiver asked to be left alone until then.
  std::optional<health::time_point> not_before;
  /// Unix milliseconds of the `enable` that set this state; otherwise 0.
  std::int64_t enabled_at = 0;

  /// Whether it may send again, and its held deliveries are still to be read.
  bool is_recovering() const {
    return releasing && !paused && of.state == health_state::healthy;
  }
  /// Whether new deliveries are held, or not kept at all.
  bool holds() const {
    return paused || resuming || of.state != health_state::healthy;
  }
};

/// An endpoint as the engine needs it to send. Immutable; a change makes a new
/// one with a higher version.
struct endpoint : endpoint_settings {
  std::int64_t id = 0; ///< the key inside the database
  uuid public_id;
  std::string tenant;
  std::int64_t version = 0;
  std::uint16_t partition = 0;
  bool deleted = false;
  target_kind kind = target_kind::http;
  /// Nothing when the row can't be sent to as it stands: a bad URL or header
  /// in it, or secrets of which none can be used.
  std::optional<url> target;
  std::shared_ptr<const broker_settings> broker; ///< null for HTTP
  ordering order = ordering::fifo;
  retry_policy retry;
  std::vector<header> headers;
  /// Live secrets, newest first.
  std::vector<signing_key> keys;
  /// Null for one that is signed by `v1` alone and asks for no credentials.
  std::shared_ptr<const endpoint_extras> extras;
  /// What we send that lets its reader in: never kept of a response.
  std::vector<std::string> hidden;
  /// One of them is sealed with a key that this node does not have. What can't
  /// be signed as it should be has to wait.
  bool locked = false;
  /// Which statuses are tried again; nothing: the usual ones.
  std::optional<status_set> retry_statuses;
  /// Includes every 2xx, and wins over `retry_statuses`; nothing: only 2xx.
  std::optional<status_set> success_statuses;
  health_record health;
  /// Deliveries that were taken back and may be at hand; below zero: because
  /// their payload was erased.
  std::vector<std::int64_t> withdrawn;
  /// The rules of `health_policy` if a configuration file defined it.
  std::shared_ptr<const postrider::health_policy> custom_health;
  std::int64_t group = 0;            ///< its order group; 0: none
  std::vector<std::int64_t> members; ///< of that group, when this was loaded
  std::optional<batch_limits> batch; ///< nothing: one delivery per request
  std::shared_ptr<const templates::request_template> compiled_template;
  /// CloudEvents extensions keep their JSON type; otherwise they are strings.
  bool typed_extensions = true;

  /// Names the streams of its group, or its own.
  std::int64_t scope() const { return group != 0 ? group : id; }
};
using endpoint_ptr = std::shared_ptr<const endpoint>;

/// A literal, for requests and spans that outlive the endpoint.
inline std::string_view method_of(const endpoint& to) {
  for (const std::string_view other : {"PUT", "PATCH"})
    if (to.method == other)
      return other;
  return "POST";
}

enum class event_kind : std::uint8_t { event, command };

inline std::string_view event_kind_name(event_kind kind) {
  return kind == event_kind::command ? "command" : "event";
}

/// The part of an event that goes over the wire.
struct event_content {
  uuid id;
  std::string type;
  std::string content_type;
  std::vector<header> headers;
  std::string traceparent;
  bytes_ptr payload;
  bool erased = false; ///< its deliveries are cancelled, never sent
  std::string key = {}; ///< the producer's own id or idempotency key
  std::string correlation_id = {};
  std::string producer = {};
  std::string schema_version = {};
  std::string ordering_key = {};
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> occurred_at =
      {};
  event_kind kind = event_kind::event;
  int deliveries = 1; ///< made when it was published
  /// Its deliveries with a higher id are replays.
  std::int64_t last_delivery = INT64_MAX;
  std::vector<std::string> unquoted_headers = {}; ///< see `new_event`
};
using event_ptr = std::shared_ptr<const event_content>;

/// When it occurred, or else when it was accepted.
inline auto occurrence_of(const event_content& event) {
  using namespace std::chrono;
  // SQL producers can store times that RFC 3339 cannot express.
  constexpr sys_time<milliseconds> first = sys_days{year{1} / 1 / 1};
  constexpr auto last = sys_days{year{10'000} / 1 / 1} - milliseconds{1};
  return std::clamp(event.occurred_at.value_or(time_of(event.id)), first, last);
}

/// An open delivery as the holder of its partition read it.
struct delivery {
  std::int64_t id = 0;
  std::uint16_t partition = 0;
  std::int64_t endpoint = 0;
  uuid event;
  std::int64_t stream = 0; ///< the unit of order within the endpoint
  int attempts = 0;        ///< made so far
  /// Due time of a retry in microseconds of the database's clock since 1970;
  /// 0 for a row that is queued.
  std::int64_t due = 0;
  bool held = false;  ///< held for its endpoint, as the row says
  bool trial = false; ///< read as the oldest of its endpoint
  /// A probe that was read while an older delivery could still be committed.
  bool provisional = false;
  /// Still queued in its endpoint's former partition, which another node owns.
  bool awaits_handover = false;
  bool auth_retried = false; ///< an earlier attempt got 401 or 403
  /// Attempts it may make in all; 0: as the endpoint's policy says. Negative
  /// after a reset; see core/retry/reset.hpp.
  int max_attempts = 0;
  std::int32_t size = 0; ///< of the payload in bytes
  /// Time left to the deadline at the moment of reading; may be negative.
  std::chrono::milliseconds remaining{0};
  std::int64_t sequence = 0;     ///< gapless number in its stream; 0: none
  std::int64_t stream_order = 0; ///< replaces the id in `position`; 0: none
  /// The id of the latest retrying, held or blocked delivery before it in its
  /// strict stream; 0: none.
  std::int64_t after = 0;
  /// Its stored partition, if its endpoint has moved to `partition` since.
  std::optional<std::uint16_t> moved_from = {};
  bool was_blocked = false; ///< waited in the database for a predecessor
  bool overtaken = false;   ///< the gap timeout passed; it blocks nothing
  /// If it was scheduled: its id and partition then (see `scheduled_ref`), and
  /// its due time in microseconds since 1970. Otherwise 0.
  std::int64_t scheduled_as = 0;
  std::int64_t scheduled_for = 0;
  /// The `ctid` of its row when it was read, as block << 16 | offset; 0:
  /// unknown. Only a hint, since an update or a table rewrite moves the row.
  std::int64_t location = 0;
  /// Skipped after failovers and restores, up to its first attempt.
  std::int64_t sequence_offset = 0;
  /// The highest version of any endpoint when it was read or committed. It is
  /// sent only under settings that are at least as recent.
  std::int64_t endpoints_version = 0;

  /// The number that receivers see, which rises across failovers.
  std::int64_t global_sequence() const { return id + sequence_offset; }
  /// What its public id is made of.
  delivery_ref ref() const {
    return scheduled_as != 0 ? scheduled_ref(scheduled_as, event)
                             : delivery_ref{id, home(), salt_of(event)};
  }
  /// The partition in its public id and its row's key.
  std::uint16_t home() const { return moved_from.value_or(partition); }
  /// Its place in its stream. The room between two ids is for late commits that
  /// are numbered after a higher id; SQL has `stream_position`.
  std::int64_t position() const {
    return stream_order != 0 ? stream_order : id * 16'384;
  }
};

/// Starts the key `outbox:SOURCE:ID` of an outbox row whose id is unique only
/// in its table. Receivers see the id alone.
inline constexpr std::string_view outbox_key_prefix = "outbox:";

/// How the events of one ingest call depend on each other; the same for all.
enum class batch_rule : std::uint8_t {
  independent,
  ordered, ///< outbox rows: none overtakes one that waits for its quota
  strict,  ///< as `ordered`, and none is stored after a rejected one
};

/// An event on its way in, checked for form by the caller of the store.
struct new_event {
  std::string tenant;
  std::string type;
  event_kind kind = event_kind::event;
  /// The caller's id or idempotency key; empty for none.
  std::string key;
  /// SHA-256 of what the caller sent; compared when the key repeats.
  std::string fingerprint;
  std::string payload;
  std::string content_type = "application/json";
  std::vector<header> headers;
  std::string ordering_key;
  std::string correlation_id;
  std::string producer;
  std::string schema_version;
  std::string traceparent;
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> occurred_at;
  batch_rule rule = batch_rule::independent;
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> deliver_at =
      {};
  std::optional<std::chrono::sys_time<std::chrono::milliseconds>> expires_at =
      {};
  /// The name that a source converted to `type`, if it is another valid type.
  /// Subscriptions and schemas apply under both.
  std::string original_type = {};
  /// Ids or uids, separated by commas, of the only endpoints that get it.
  std::string endpoint_ids = {};
  bool immediate = false; ///< see core/ordering/immediate.hpp
  /// The `ce-*` headers whose values were JSON numbers or booleans.
  std::vector<std::string> unquoted_headers = {};
  std::optional<std::chrono::seconds> payload_lifetime = {};
};

/// What became of one event of a batch.
struct ingest_result {
  enum class status : std::uint8_t {
    accepted,
    duplicate,    ///< same key, same fingerprint: `id` is the first event
    key_conflict, ///< same key, other fingerprint
    unknown_tenant,
    not_one_receiver, ///< a command that matches none or several endpoints
    schema_mismatch,  ///< its type rejects what its schema does not allow
    over_quota,       ///< its tenant has sent all that it may in a day
    deferred,         ///< not tried, because of its `batch_rule`
    older_node,       ///< it has a schedule, and an earlier release is running
  } what = status::accepted;
  uuid id;
  int deliveries = 0;
  /// How the payload breaks its type's schema; set of an accepted one, too,
  /// whose type only warns.
  std::shared_ptr<const schema_mismatch> mismatch = nullptr;
  /// Of one that is `over_quota`: until its tenant may send again.
  std::chrono::seconds wait{0};
  bool monthly = false; ///< that quota is `monthly_events`
  /// With `not_one_receiver`: the place, from 1, of an element of
  /// `endpoint_ids` that names no endpoint of the tenant. Otherwise 0.
  int unknown_endpoint = 0;
};

} // namespace postrider
