#pragma once

#include "core/asker.hpp"
#include "core/health/health_report.hpp"
#include "core/http/header_size.hpp"
#include "core/ingest.hpp"
#include "core/limits/bottleneck.hpp"
#include "core/model.hpp"
#include "core/ordering/handover.hpp"
#include "core/ordering/read_window.hpp"
#include "store/error.hpp"
#include "store/queue/health_store.hpp"
#include "store/queue/leases.hpp"
#include "store/queue/reader.hpp"
#include "store/queue/settler.hpp"
#include "targets/target.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <unordered_map>
#include <utility>
#include <variant>
#include <vector>

namespace postrider::store {
class catalog;
}

namespace postrider::actors {

/// Moments of the actors' clock, which tests move by hand.
using time_point = std::chrono::steady_clock::time_point;

/// A claimed delivery with all that is needed to attempt it.
struct work {
  delivery row;
  event_ptr event; ///< null when the event is gone; lacks a large payload
  endpoint_ptr to; ///< null when there is no such endpoint
  /// When the row was read: `row.remaining` counts from there.
  time_point read_at;
  /// `read_window::prefetch_mark` at that time.
  std::size_t prefetch_mark = 0;
  /// The endpoint's settings have changed since `row.after` was read.
  bool outdated = false;
  /// It was read before its endpoint became strict, so `row.after` is not set.
  bool unchecked = false;
};

struct read_query {
  std::vector<std::uint16_t> partitions;
  read_range range;
  std::vector<std::int64_t> skip;
};

struct share_query {
  std::vector<store::lagging> wanted;
  std::int64_t upto = 0;
};

struct due_query {
  std::vector<std::uint16_t> partitions;
  std::int64_t after = 0;
  std::vector<std::int64_t> skip;
  int limit = 0;
  /// If not empty, only these endpoints are read and the rest is ignored.
  std::vector<store::lagging> only{};
};

struct sweep_query {
  std::uint16_t partition = 0;
  std::int64_t after = 0;
  int limit = 0;
  /// The partitions whose retries are swept too, after this due time.
  std::vector<std::uint16_t> retries_of{};
  std::int64_t retries_after = 0;
  /// The partitions that come next, if empty ones are to be skipped.
  std::vector<std::uint16_t> ahead{};
};

/// Has the store poll in the place of a reader that has nothing to do.
struct rest_query {
  store::read_state seen;
  std::chrono::nanoseconds every{};
  /// It ends with the first poll after this time.
  std::chrono::nanoseconds length{};
  std::stop_token cancelled;
};

struct content_query {
  std::vector<uuid> events;
  std::vector<std::int64_t> endpoints;
  std::vector<std::int32_t> sizes = {}; ///< payload size of each of `events`
  std::vector<store::stream_row> ordered = {};
  std::vector<delivery> retried = {}; ///< those whose offset has to be read

  void add_event(const delivery& row) {
    events.push_back(row.event);
    sizes.push_back(row.size);
  }
};

struct contents {
  std::unordered_map<uuid, event_ptr> events;
  std::vector<endpoint_ptr> endpoints;
  store::stream_places places = {};
  std::unordered_map<std::int64_t, std::int64_t> sequence_offsets = {};
  /// Not loaded, because their tenant has had its share of this query.
  std::set<uuid> skipped_events = {};
  std::set<std::int64_t> skipped_endpoints = {};
};

/// An attempt whose large payload has yet to be read.
struct encode_query {
  using encoder = std::function<targets::message(event_content)>;

  event_ptr event;
  encoder encode;                    ///< runs on the store's thread
  std::weak_ptr<const void> awaited; ///< expires when the requester gives up
};

/// The message, or what encoding threw, or else the event as it is now: erased,
/// or null if it is gone.
using encoded_event =
    std::variant<targets::message, std::exception_ptr, event_ptr>;

/// How an endpoint's rows are to be read from now on.
struct gate_change {
  std::uint16_t partition = 0;
  std::int64_t endpoint = 0;
  read_gate how = read_gate::hold;
  /// Its deliveries that waited for their turn.
  std::vector<std::int64_t> given_back;
  bool unattempted = false; ///< see `permit::unattempted`
  bool reread = false;      ///< see `read_window::set_gate`
};

/// What the health clock has to say of an endpoint.
struct clock_notice {
  endpoint_ptr of;
  bool held = false; ///< something is held for it
};

/// What a breaker lets its endpoint do, until the next word.
struct permit {
  enum class mode : std::uint8_t {
    wait,  ///< nothing is known yet: what comes stays in line
    open,  ///< attempts may begin
    hold,  ///< what comes is held
    trial, ///< as `hold`, but its oldest delivery may be attempted
    park,  ///< nothing is read for a while
    stop,  ///< as `hold`, for a disabled endpoint
  } what = mode::wait;
  /// Each attempt needs a token, to be asked for.
  bool metered = false;
  /// Tokens that come with this word.
  int tokens = 0;
  /// Successes are to be told one by one; else with the next report.
  bool listen = false;
  /// The rows are read anew, in the order of ids and with what is held.
  bool reopen = false;
  /// The breaker knows what the database doesn't: it outlives short pauses.
  bool keep = false;
  /// The circuit is open in memory: deliveries stay queued, and only probes
  /// are sent.
  bool circuit_open = false;
  /// With `circuit_open`, one request may begin for each number; 0: none.
  std::uint64_t probe = 0;
  /// The probe must be a delivery without an attempt.
  bool unattempted = false;
  /// The probe is not the first of its round.
  bool in_round = false;
  /// A concurrency limit below the endpoint's own; 0: none.
  int max_in_flight = 0;
  /// What may hold deliveries back.
  bottleneck limited_by = bottleneck::none;
  /// The tokens were not available when they were requested.
  bool delayed = false;
  /// The latest `health_report::failures` that it takes into account.
  std::uint64_t failures = 0;

  friend bool operator==(const permit&, const permit&) = default;
};

using postrider::health_report;

/// A long change of what is open for an endpoint.
struct chunk_query {
  std::int64_t endpoint = 0;
  std::uint16_t partition = 0;
  std::int64_t epoch = 0;
  std::int64_t after = 0;
};

/// What became of a move: the new revision, or nothing and what is on record.
struct moved {
  std::optional<std::int64_t> revision;
  health_record record;
};

/// Endpoints that changed, and the version up to which that is known.
struct endpoint_changes {
  std::vector<endpoint_ptr> changed;
  std::int64_t version = 0;
  bool more = false; ///< the answer was cut off
};

/// What became of a batch of settlements.
struct settle_report {
  std::vector<std::int64_t> deliveries;
  /// Deliveries whose outcome was not recorded.
  std::vector<std::int64_t> fenced;
};

/// An ingest call on its way to its answer. The answer is given exactly once:
/// if every other way fails, by the destructor, as "unknown".
class ingest_call {
public:
  using answer = std::function<void(ingest_status, std::vector<ingest_result>)>;

  ingest_call(std::vector<new_event> events, answer done,
              time_point since = std::chrono::steady_clock::now())
      : events_{std::move(events)},
        count_{events_.size()},
        done_{std::move(done)},
        since_{since} {
    for (const auto& event : events_)
      bytes_ += event.payload.size() + size_of_headers(event.headers);
    alone_ = count_ > 0 && events_[0].rule != batch_rule::independent;
  }
  ~ingest_call() { finish(ingest_status::unavailable, {}); }
  ingest_call(const ingest_call&) = delete;
  ingest_call& operator=(const ingest_call&) = delete;

  /// How many events the call brought.
  std::size_t count() const noexcept { return count_; }
  /// The total size of their payloads and headers.
  std::size_t bytes() const noexcept { return bytes_; }
  /// Its events depend on each other, so it shares no commit with other calls.
  bool alone() const noexcept { return alone_; }
  /// Since when it waits for its commit.
  time_point since() const noexcept { return since_; }
  /// It needs no other answer.
  bool answered() const noexcept { return answered_; }
  /// Empty while they are taken.
  const std::vector<new_event>& events() const noexcept { return events_; }
  /// Hands the events over.
  std::vector<new_event> take() { return std::move(events_); }
  /// Returns them, for another commit.
  void restore(std::vector<new_event> events) { events_ = std::move(events); }

  /// Set by `ingest_queue`: whose call it is, its estimated work, and in the
  /// first call of a commit the most work that the commit may take, or 0.
  std::string lane;
  std::int64_t work = 0;
  std::int64_t max_work = 0;

  /// Thread-safe: a commit and the end of the patience with it may meet.
  void finish(ingest_status how, std::vector<ingest_result> results) {
    if (!answered_.exchange(true))
      done_(how, std::move(results));
  }

private:
  std::vector<new_event> events_;
  std::size_t count_;
  std::size_t bytes_ = 0;
  bool alone_ = false;
  answer done_;
  time_point since_;
  std::atomic<bool> answered_{false};
};
using ingest_call_ptr = std::shared_ptr<ingest_call>;
using ingest_batch = std::vector<ingest_call_ptr>;

/// What a commit of this node has made: its reader need not read that.
struct fresh_batch {
  std::vector<fresh_delivery> made; ///< none when they are too many to tell
  std::vector<event_ptr> events;    ///< what is to be sent, if it is not large
  bool distributed = false;         ///< the database is on Citus
  /// It needed more than `max_work`, and its calls have to be queued again.
  bool too_costly = false;
};
using fresh_ptr = std::shared_ptr<const fresh_batch>;

/// A question of the API. Runs once, or its failure is told once: if every
/// other way fails, by the destructor.
class query_call {
public:
  using job = std::function<void(store::catalog&)>;
  using answer = std::function<void(const store::error&)>;

  query_call(asker of, job what, answer failed)
      : of_{std::move(of)}, job_{std::move(what)}, failed_{std::move(failed)} {}
  ~query_call() {
    fail({store::error::kind::transient, "the query worker failed"});
  }
  query_call(const query_call&) = delete;
  query_call& operator=(const query_call&) = delete;

  const asker& of() const noexcept { return of_; }
  /// Since when it waits.
  time_point since() const noexcept { return since_; }
  /// Throws what the job throws; it is not answered then.
  void run(store::catalog& in) {
    job_(in);
    answered_ = true;
  }
  void fail(const store::error& why) {
    if (!std::exchange(answered_, true))
      failed_(why);
  }

private:
  asker of_;
  job job_;
  answer failed_;
  time_point since_ = std::chrono::steady_clock::now();
  bool answered_ = false; ///< one thread at a time has it
};
using query_call_ptr = std::shared_ptr<query_call>;

} // namespace postrider::actors
