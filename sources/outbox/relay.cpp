#include "sources/outbox/relay.hpp"

#include "sources/queue/publish_partitions.hpp"
#include "targets/kafka/consumer.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace postrider::sources {

namespace {

using namespace std::chrono_literals;
using store::failure_request;

constexpr std::size_t requests_per_step = 50;
constexpr std::size_t lookups_per_call = 10;
constexpr std::chrono::milliseconds overlap_per_step = 1s;
constexpr std::chrono::milliseconds parked_time_slice = 50ms;
constexpr std::chrono::milliseconds throttled_pause = 100ms;
constexpr std::chrono::milliseconds blocked_pause = 500ms;

std::size_t payload_bytes(std::span<const store::outbox_row> rows) {
  std::size_t sum = 0;
  for (const auto& row : rows)
    sum += row.payload ? row.payload->size() : 0;
  return sum;
}

} // namespace

relay::relay(relay_options options, store::outbox_reader& reader,
             store::failure_log& log, ingest_port ingest, row_counts& counts)
    : options_{std::move(options)},
      reader_{reader},
      log_{log},
      ingest_{std::move(ingest)},
      counts_{counts},
      parked_{reader.parked(), options_.source, options_.now()} {
  ingest_.is_parked = std::bind_front(&parked_tenants::contains, &parked_);
  if (is_parallel())
    options_.max_batch = targets::kafka::max_received;
  limits_.rows = options_.max_batch;
  limits_.payload = options_.rules.max_payload;
  load_failures();
}

relay_progress relay::step() {
  auto progress = relay_batch();
  if (serve_requests())
    progress.pause = 0ms;
  progress.caught_up = progress.caught_up && !parked_.has_ready_rows();
  return progress;
}

parked_tenants::time_point relay::publish_parked() {
  const auto began = options_.now();
  auto now = began;
  for (; now < began + parked_time_slice; now = options_.now()) {
    const auto turn = parked_.take_turn(now);
    if (!turn)
      break;
    publish_parked(*turn);
  }
  // Thousands of tenants that only wait must leave time for the others.
  return parked_.has_ready_rows() ? now : now + 2 * (now - began);
}

void relay::load_failures() {
  failures_.clear();
  failed_ids_.clear();
  for (auto& one : log_.list()) {
    failed_ids_.push_back(one.id);
    failures_.emplace(failed_ids_.back(), std::move(one));
  }
}

void relay::forget_deleted_rows() {
  if (is_stream())
    return;
  for (auto left = std::min(lookups_per_call, failed_ids_.size()); left > 0;
       --left) {
    next_lookup_ %= failed_ids_.size();
    const auto id = failed_ids_[next_lookup_];
    if (reader_.find(id, limits_))
      ++next_lookup_;
    else
      forget(id);
  }
}

store::outbox_backlog relay::backlog() {
  auto out = reader_.backlog(skipped());
  if (is_blocked_by_message() && blocked_since_)
    out.lag = std::max(out.lag,
                       std::chrono::floor<std::chrono::milliseconds>(
                           std::chrono::system_clock::now() - *blocked_since_));
  return out;
}

relay_progress relay::relay_batch() {
  if (is_blocked_by_message())
    return retry_blocking_message();
  if (!options_.source.strict && failures_.size() >= options_.max_failures)
    return {source_state::blocked,
            "the limit of " + std::to_string(options_.max_failures)
                + " failed rows is reached: retry or discard them",
            blocked_pause};
  if (parked_.is_full() && parked_.has_ready_rows())
    return {};
  if (parked_.is_full())
    return {source_state::throttled, parked_.status(options_.now()).reason,
            throttled_pause};
  auto rows = read_batch();
  blocked_by_.reset();
  if (options_.source.strict && !rows.empty()
      && request_for(rows[0].id) == failure_request::discard) {
    discard(rows[0].id, true);
    return {};
  }
  // Nothing is pending, so the failed rows were marked by someone else.
  if (rows.empty() && rereads_failures())
    while (!failed_ids_.empty())
      forget(std::string{failed_ids_.back()});
  auto outcome = is_parallel() ? publish_partitions(rows, options_.source,
                                                    options_.rules, ingest_)
                               : publish_overlapped(rows);
  const bool is_full =
      rows.size() >= limits_.rows || payload_bytes(rows) >= limits_.bytes;
  const auto done = acknowledge(rows, outcome.rows);
  had_backlog_ = done == rows.size() && is_backlog(done);
  // Reading much more than can be published would only load the source.
  limits_.rows = std::clamp<std::size_t>(
      done < rows.size() ? 2 * done : 8 * limits_.rows, 1, options_.max_batch);
  if (blocked_by_)
    return {source_state::blocked,
            "row " + *blocked_by_ + ": " + outcome.rows[done].failure,
            blocked_pause};
  if (parked_.add(outcome, options_.now()))
    return {};
  if (outcome.state != source_state::running)
    return {outcome.state, std::move(outcome.error),
            outcome.state == source_state::throttled ? throttled_pause
                                                     : blocked_pause};
  // A stream's reader waits for rows by itself.
  if (is_stream() || is_full || done < rows.size())
    return {.caught_up = rows.empty()};
  return {.pause = options_.source.poll, .caught_up = true};
}

/// The message is acknowledged, since a broker would not let us hold it for
/// long. Its record blocks the source instead.
relay_progress relay::retry_blocking_message() {
  const auto id = failed_ids_.front();
  if (request_for(id) == failure_request::discard)
    discard(id, false);
  else
    retry(id);
  const auto left = failures_.find(id);
  if (left == failures_.end())
    return {};
  return {source_state::blocked, "message " + id + ": " + left->second.reason,
          blocked_pause};
}

std::vector<store::outbox_row> relay::read_batch() {
  // The stream repeats a row as it was inserted, but it may have been fixed.
  std::optional<store::outbox_row> current;
  if (blocked_by_ && is_stream())
    current = reader_.find(*blocked_by_, limits_);
  auto rows = reader_.read(limits_, skipped());
  if (current && !rows.empty() && rows[0].id == current->id)
    rows[0] = *std::move(current);
  return rows;
}

/// Publishes `rows` and, in a backlog, further batches. During each commit it
/// acknowledges the previous batch and reads the next. The last batch is left
/// in `rows`, unacknowledged; no other has a failure.
batch_outcome relay::publish_overlapped(std::vector<store::outbox_row>& rows) {
  const auto deadline = options_.now() + overlap_per_step;
  bool reads_ahead = had_backlog_;
  std::vector<store::outbox_row> previous;
  std::vector<row_outcome> previous_outcomes;
  std::vector<store::outbox_row> next;
  const auto acknowledge_previous = [&] {
    acknowledge(std::exchange(previous, {}),
                std::exchange(previous_outcomes, {}));
  };
  const during_commit meanwhile = [&] {
    acknowledge_previous();
    if (reads_ahead && is_backlog(rows.size()))
      next = reader_.read_ahead(rows.size(), limits_, skipped());
  };
  while (true) {
    auto outcome =
        publish_rows(rows, options_.source, options_.rules, ingest_, meanwhile);
    acknowledge_previous(); // if there was no commit
    if (next.empty() || outcome.rows.size() < rows.size()
        || std::ranges::any_of(outcome.rows, [](const row_outcome& row) {
             return !row.failure.empty();
           }))
      return outcome;
    previous = std::exchange(rows, std::exchange(next, {}));
    previous_outcomes = std::move(outcome.rows);
    reads_ahead = options_.now() < deadline && !parked_.is_full();
  }
}

/// Parked rows may fill only half of the room for failed rows, so that those of
/// a deleted tenant do not block the source. Beyond that, a failure waits.
void relay::publish_parked(const parked_tenants::turn& turn) {
  const auto allowed = options_.max_failures / 2;
  const auto room = allowed - std::min(allowed, failures_.size());
  auto limits = limits_;
  limits.rows = std::clamp<std::size_t>(allowed, 1, turn.rows);
  auto& parking = *reader_.parked();
  const auto size_before = parking.size_of(turn.tenant).rows;
  const auto rows = parking.first(turn.tenant, limits);
  auto source = options_.source;
  source.strict = source.strict || rows.size() > room; // at most one failure
  auto ingest = ingest_;
  ingest.is_parked = {};
  auto outcome = publish_rows(rows, source, options_.rules, ingest);
  if (rows.empty() && parking.size_of(turn.tenant).rows == size_before) {
    outcome.state = source_state::throttled;
    outcome.error =
        "a transaction has locked the next row of tenant " + turn.tenant;
  } else if (room == 0 && !outcome.rows.empty()
             && !outcome.rows.back().failure.empty()) {
    outcome.state = source_state::blocked;
    outcome.error = fmt::format(
        "the next row of tenant {} fails, and so have too many others: {}",
        turn.tenant, outcome.rows.back().failure);
    outcome.rows.pop_back();
  }
  std::vector<std::string> published;
  for (std::size_t i = 0; i < outcome.rows.size(); ++i) {
    if (!outcome.rows[i].failure.empty()) {
      record(rows[i], outcome.rows[i].failure);
      continue;
    }
    count_published(outcome.rows[i]);
    published.push_back(rows[i].id);
  }
  // This marks a table's rows. A message was acknowledged when it was parked.
  if (!published.empty() && !is_queue(options_.source.kind))
    reader_.acknowledge(published, {});
  parking.remove(turn.tenant, outcome.rows.size());
  parked_.finish(turn, rows.size(), outcome, options_.now());
}

void relay::park(std::span<const store::outbox_row> rows,
                 std::span<const row_outcome> outcomes) {
  std::vector<store::parked_row> waiting;
  for (std::size_t i = 0; i < outcomes.size(); ++i)
    if (!outcomes[i].parked_for.empty())
      waiting.push_back({outcomes[i].parked_for, &rows[i]});
  if (!waiting.empty())
    reader_.parked()->add(waiting);
}

/// Records the failures and parks rows first. Returns how many rows were
/// acknowledged.
std::size_t relay::acknowledge(std::span<const store::outbox_row> rows,
                               std::span<const row_outcome> outcomes) {
  std::vector<std::string> published;
  std::vector<std::string> unmarked;
  std::vector<std::string> duplicates;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const auto& id = rows[i].id;
    if (!outcomes[i].parked_for.empty()) {
      unmarked.push_back(id);
      continue;
    }
    if (outcomes[i].failure.empty()) {
      count_published(outcomes[i]);
      published.push_back(id);
      if (outcomes[i].duplicate)
        duplicates.push_back(id);
      if (options_.source.strict)
        forget(id);
      continue;
    }
    // Even beyond the limit: later messages are published, and would be again.
    if (is_queue(options_.source.kind)) {
      record(rows[i], outcomes[i].failure);
      unmarked.push_back(id);
      continue;
    }
    const bool has_room =
        failures_.size() < options_.max_failures || failures_.contains(id);
    if (has_room)
      record(rows[i], outcomes[i].failure);
    if (options_.source.strict)
      blocked_by_ = id;
    if (options_.source.strict || !has_room)
      break;
    unmarked.push_back(id);
  }
  const auto done = published.size() + unmarked.size();
  park(rows, outcomes.first(done));
  if (done > 0)
    reader_.acknowledge(published, unmarked);
  warn_of_duplicates(duplicates);
  return done;
}

/// An operator may have cleared a row's mark, expecting it to be sent again.
void relay::warn_of_duplicates(std::span<const std::string> ids) const {
  constexpr std::size_t shown = 10;
  if (ids.empty() || is_stream() || !options_.on_warning)
    return;
  options_.on_warning(fmt::format(
      "duplicate rows, already published and not sent again: {} ({}{}). To "
      "send them again, use `postrider replay`",
      ids.size(), fmt::join(ids.first(std::min(shown, ids.size())), ", "),
      ids.size() > shown ? ", ..." : ""));
}

/// True if any was served, so that more may be waiting.
bool relay::serve_requests() {
  std::vector<std::string> ids;
  for (const auto& id : failed_ids_) {
    const auto request = request_for(id);
    if (request != failure_request::none && id != blocked_by_
        && !(rereads_failures() && request == failure_request::retry)
        && ids.size() < requests_per_step)
      ids.push_back(id);
  }
  for (const auto& id : ids)
    if (request_for(id) == failure_request::discard)
      discard(id, reader_.find(id, limits_).has_value());
    else if (!retry(id))
      return false;
  return !ids.empty();
}

/// False if the row has to wait.
bool relay::retry(const std::string& id) {
  auto row = reader_.find(id, limits_);
  const bool in_table = row.has_value();
  if (!in_table && is_stream())
    row = log_.copy_of(id);
  if (!row) {
    forget(id);
    return true;
  }
  const auto outcome =
      publish_rows({&*row, 1}, options_.source, options_.rules, ingest_);
  if (outcome.rows.empty())
    return parked_.add(outcome, options_.now());
  if (!outcome.rows[0].failure.empty()) {
    record(*row, outcome.rows[0].failure);
    return true;
  }
  if (outcome.rows[0].parked_for.empty()) {
    count_published(outcome.rows[0]);
    if (in_table)
      reader_.acknowledge({&id, 1}, {});
  }
  park({&*row, 1}, outcome.rows);
  forget(id);
  return true;
}

/// Treats the row as published, or it would be read and fail again.
void relay::discard(const std::string& id, bool in_reader) {
  if (in_reader)
    reader_.acknowledge({&id, 1}, {});
  forget(id);
  counts_.discarded.add();
}

void relay::record(const store::outbox_row& row, const std::string& reason) {
  const auto [entry, is_new] = failures_.try_emplace(row.id);
  auto& known = entry->second;
  if (failures_.size() == 1 || row.id == failed_ids_.front())
    blocked_since_ = row.occurred_at;
  const bool is_retry = known.requested == failure_request::retry;
  const bool is_news = known.reason != reason;
  if (!is_news && !is_retry)
    return;
  log_.record(row, reason, is_stream());
  if (is_new)
    failed_ids_.push_back(row.id);
  known = {row.id, reason, is_retry ? failure_request::none : known.requested};
  counts_.failed.add();
  if (is_news && options_.on_failure)
    options_.on_failure(row.id, reason);
}

void relay::forget(const std::string& id) {
  if (failures_.erase(id) == 0)
    return;
  log_.remove(id);
  std::erase(failed_ids_, id);
}

void relay::count_published(const row_outcome& outcome) {
  (outcome.skipped     ? counts_.skipped
   : outcome.duplicate ? counts_.duplicate
                       : counts_.published)
      .add();
  if (outcome.unmatched)
    counts_.unmatched.add();
}

failure_request relay::request_for(const std::string& id) const {
  const auto found = failures_.find(id);
  return found == failures_.end() ? failure_request::none
                                  : found->second.requested;
}

std::span<const std::string> relay::skipped() const {
  if (options_.source.strict)
    return {};
  return failed_ids_;
}

/// Whether failed rows come again by themselves, in their order.
bool relay::rereads_failures() const {
  return options_.source.strict && !is_stream();
}

bool relay::is_blocked_by_message() const {
  return is_queue(options_.source.kind) && options_.source.strict
         && !failed_ids_.empty();
}

/// Whether more rows probably follow a batch of this size.
bool relay::is_backlog(std::size_t rows) const {
  return rows >= std::min<std::size_t>(100, options_.max_batch);
}

bool relay::is_parallel() const {
  return options_.source.kind == source_kind::kafka && !options_.source.strict;
}

/// A stream has each row once, so the record of a failure keeps a copy.
bool relay::is_stream() const {
  return options_.source.kind == source_kind::postgresql_replication
         || is_queue(options_.source.kind);
}

} // namespace postrider::sources
