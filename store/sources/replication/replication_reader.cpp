#include "store/sources/replication/replication_reader.hpp"

#include "store/sources/replication/initial_copy.hpp"
#include "store/sources/replication/insert_decoder.hpp"
#include "store/sources/replication/replication_setup.hpp"
#include "store/sources/replication/slot_tracker.hpp"
#include "store/sources/replication/standbys.hpp"
#include "store/sources/replication/visible_stream.hpp"

#include <fmt/format.h>

#include <deque>
#include <unordered_set>
#include <utility>

namespace postrider::store {

namespace {

using std::chrono::steady_clock;
using std::chrono::system_clock;

constexpr std::chrono::milliseconds replication_read_wait{100};
// The socket holds less than a batch, so the server needs time to send more.
constexpr std::chrono::milliseconds read_ahead_wait{20};
constexpr std::chrono::seconds slot_creation_wait{3};
constexpr std::chrono::seconds setup_check_interval{2};
constexpr std::chrono::seconds idle_advance_interval{1};
constexpr std::chrono::seconds report_held_commit_after{1};

// The copy and the slot's creation last as long as they have to. Without
// `wal_sender_timeout`, a frozen node would keep the slot; with a long one, a
// busy server stays silent for longer than `change_stream` allows. The other
// settings fix the text form of values.
constexpr const char* replication_settings =
    "set statement_timeout = 0; set lock_timeout = 0; set jit = off; "
    "set idle_in_transaction_session_timeout = 0; set timezone = 'UTC'; "
    "set datestyle = 'ISO'; set bytea_output = hex; "
    "set client_min_messages = warning; "
    "select set_config(name, '0', false) from pg_settings "
    "where name in ('idle_session_timeout', 'transaction_timeout'); "
    "select set_config(name, '60s', false) from pg_settings "
    "where name = 'wal_sender_timeout' and setting::int not between 1 and "
    "60000";

class replication_reader final : public outbox_reader {
public:
  replication_reader(const source_settings& source,
                     std::shared_ptr<outbox_database> database,
                     outbox_table table)
      : source_{source},
        database_{std::move(database)},
        table_{std::move(table)},
        client_{source, postgresql_client::protocol::replication},
        text_{*database_, client_.server_encoding()},
        decoder_{table_, text_, source} {}

  void start(source_journal* journal) override {
    tracker_ = slot_tracker{journal};
    journal_ = journal;
    create_missing_publication(*database_, source_, table_.layout());
    client_.run(replication_settings, outbox_statement_timeout);
    if (const auto existing = find_slot(*database_, source_.slot)) {
      reconcile(existing);
      start_stream();
      return;
    }
    // A slot from an interrupted copy is kept: only it has the rows that were
    // inserted and deleted since. The copy's snapshot must not precede it.
    const auto name = copy_slot_name(source_);
    const auto slot = find_slot(*database_, name);
    if (slot && slot->confirmed == 0)
      throw error{error::kind::transient,
                  fmt::format("replication slot \"{}\" is still being created; "
                              "it waits for running transactions to end",
                              name)};
    reconcile(slot);
    copy_.emplace(client_, table_, text_, slot ? "" : name);
    await_slot(steady_clock::now() + slot_creation_wait);
  }

  std::vector<outbox_row> read(const outbox_limits& limits,
                               std::span<const std::string>) override {
    limits_ = limits;
    fill(limits, replication_read_wait);
    return buffered_rows(0, limits);
  }

  std::vector<outbox_row> read_ahead(std::size_t skip,
                                     const outbox_limits& limits,
                                     std::span<const std::string>) override {
    const auto wanted = skip + limits.rows;
    fill({wanted, 2 * limits.bytes, limits.payload}, read_ahead_wait, wanted);
    return buffered_rows(skip, limits);
  }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    // An id can be inserted again after it was deleted.
    std::unordered_multiset<std::string_view> done{published.begin(),
                                                   published.end()};
    done.insert(failed.begin(), failed.end());
    if (source_.mode != source_settings::completion::keep)
      table_.complete(published);
    while (!buffer_.empty() && done.extract(buffer_.front().row.id)) {
      confirmable_ = std::max(confirmable_, buffer_.front().then_confirm);
      buffered_bytes_ -= row_bytes(buffer_.front().row);
      buffer_.pop_front();
    }
    advance_interval_ = replication_read_wait;
    advance_slot();
  }

  std::optional<outbox_row> find(const std::string& id,
                                 const outbox_limits& limits) override {
    return table_.find(id, limits);
  }

  outbox_backlog backlog(std::span<const std::string>) override {
    if (limits_)
      fill({.rows = 1, .payload = limits_->payload}, {});
    outbox_backlog out;
    if (copy_)
      out.lag = age_of(buffer_.empty() ? outbox_row{} : buffer_.front().row,
                       opened_at_);
    else if (!buffer_.empty())
      out.lag = age_of({}, buffer_.front().committed_at);
    else if (is_held())
      out.lag = age_of({}, commit_time());
    else if (!absent_standbys_.empty())
      out.lag = age_of({}, standbys_seen_at_);
    else if (is_behind())
      out.lag = age_of({}, opened_at_);
    if (const auto slot = find_slot(*database_, copy_ ? copy_slot_name(source_)
                                                      : source_.slot))
      out.retained_wal_bytes = slot->retained_bytes;
    return out;
  }

  parking* parked() override {
    return journal_ != nullptr ? &journal_->parked() : nullptr;
  }

  std::optional<outbox_wait> waiting() override {
    if (is_creating_slot())
      return outbox_wait{
          source_state::starting,
          fmt::format("creating replication slot \"{}\" waits for open "
                      "transactions to end{}; a row that is inserted and "
                      "deleted before then is not published",
                      source_.slot, blockers_)};
    if (is_held())
      return outbox_wait{source_state::throttled,
                         "a commit waits for a synchronous standby (see "
                         "synchronous_standby_names)"};
    if (!absent_standbys_.empty())
      return outbox_wait{source_state::throttled,
                         "the server waits for inactive slots in "
                         "synchronized_standby_slots: "
                             + absent_standbys_};
    if (is_behind())
      return outbox_wait{source_state::running, ""};
    return std::nullopt;
  }

  std::vector<std::string> take_warnings() override {
    return std::exchange(warnings_, {});
  }

  void interrupt() override {
    client_.interrupt();
    table_.interrupt();
  }

private:
  struct buffered_row {
    outbox_row row;
    std::chrono::sys_time<std::chrono::milliseconds> committed_at{};
    /// Where the slot may advance once this row is acknowledged.
    pgoutput::lsn then_confirm = 0;
  };

  static bool is_full(std::size_t rows, std::size_t bytes,
                      const outbox_limits& limits) {
    return rows >= limits.rows || (rows > 0 && bytes >= limits.bytes);
  }

  std::vector<outbox_row> buffered_rows(std::size_t skip,
                                        const outbox_limits& limits) const {
    std::vector<outbox_row> rows;
    std::size_t bytes = 0;
    for (auto i = skip;
         i < buffer_.size() && !is_full(rows.size(), bytes, limits); ++i)
      bytes += row_bytes(rows.emplace_back(buffer_[i].row));
    return rows;
  }

  bool is_creating_slot() const { return copy_ && !copy_->has_snapshot(); }

  /// The server can take long to find the first row, in a table or in its WAL.
  bool is_behind() const { return copy_ || received_ < wal_end_at_start_; }

  bool is_held() const {
    return visible_ && visible_->held_for() > report_held_commit_after;
  }

  std::chrono::sys_time<std::chrono::milliseconds> commit_time() const {
    return (visible_ ? visible_->transaction() : std::nullopt)
        .value_or(pgoutput::begin{})
        .committed_at;
  }

  void reconcile(const std::optional<slot_state>& slot) {
    if (auto loss = tracker_.reconcile(source_.slot, slot))
      warnings_.push_back(*std::move(loss));
  }

  bool await_slot(steady_clock::time_point deadline) {
    if (!copy_ || copy_->has_snapshot())
      return true;
    if (!copy_->await_snapshot(deadline))
      return false;
    reconcile(find_slot(*database_, copy_slot_name(source_)));
    return true;
  }

  /// Buffers the rows that have arrived, waiting only until it has `wanted`.
  void fill(const outbox_limits& limits, std::chrono::milliseconds wait,
            std::size_t wanted = 1) {
    check_setup();
    const auto began = steady_clock::now();
    // Changes to other tables can keep arriving without adding a row.
    while (!is_full(buffer_.size(), buffered_bytes_, limits)
           && steady_clock::now() < began + replication_read_wait
           && receive(limits, buffer_.size() < wanted ? began + wait : began)) {
    }
    advance_slot();
  }

  bool receive(const outbox_limits& limits, steady_clock::time_point deadline) {
    if (visible_) {
      const auto message = visible_->next(deadline);
      if (message)
        apply(*message, limits);
      return message.has_value();
    }
    if (!await_slot(deadline) || !copy_)
      return false;
    if (auto row = copy_->next(limits, deadline)) {
      push({std::move(*row)});
      return true;
    }
    if (!copy_->finished() || !buffer_.empty())
      return false;
    // Slots cannot be renamed.
    database_->select_all(
        fmt::format("select pg_copy_logical_replication_slot({}, {}, false)",
                    database_->text_literal(copy_slot_name(source_)),
                    database_->text_literal(source_.slot)));
    start_stream();
    return true;
  }

  void apply(const pgoutput::message& message, const outbox_limits& limits) {
    if (const auto* insert = std::get_if<pgoutput::insert>(&message)) {
      if (auto row = decoder_.decode(*insert, limits))
        push({std::move(*row), commit_time()});
    } else if (const auto* table = std::get_if<pgoutput::relation>(&message)) {
      decoder_.describe(*table);
    } else if (const auto* commit = std::get_if<pgoutput::commit>(&message)) {
      confirm_after_buffer(commit->end);
    } else if (const auto* alive = std::get_if<pgoutput::keepalive>(&message)) {
      if (visible_ && !visible_->transaction())
        confirm_after_buffer(alive->sent);
    }
  }

  void push(buffered_row entry) {
    buffered_bytes_ += row_bytes(entry.row);
    buffer_.push_back(std::move(entry));
  }

  void confirm_after_buffer(pgoutput::lsn position) {
    received_ = std::max(received_, position);
    if (!buffer_.empty())
      buffer_.back().then_confirm = position;
    else
      confirmable_ = std::max(confirmable_, position);
  }

  /// Each step costs a write to the journal, so they are spaced out. A `read`
  /// that waits in vain still confirms the rows acknowledged before it.
  void advance_slot() {
    if (!stream_)
      return;
    auto& stream = *stream_;
    if (confirmable_ == confirmed_
        || steady_clock::now() < advanced_at_ + advance_interval_)
      return stream.keep_alive();
    tracker_.allow(confirmable_);
    require_no(synchronous_standby_problem(*database_, client_, source_));
    stream.advance(confirmable_);
    confirmed_ = confirmable_;
    advanced_at_ = steady_clock::now();
    advance_interval_ = idle_advance_interval;
  }

  static void require_no(const std::string& problem) {
    if (!problem.empty())
      throw error{error::kind::broken, problem};
  }

  void start_stream() {
    copy_.reset();
    database_->select_all(
        "select pg_drop_replication_slot(slot_name) from pg_replication_slots "
        "where database = current_database() and slot_name = "
        + database_->text_literal(copy_slot_name(source_)));
    client_.run(text_.disable_conversion_sql(), outbox_statement_timeout);
    const auto slot =
        find_slot(*database_, source_.slot).value_or(slot_state{});
    // A copy does not inherit this. The command would wait for an active slot.
    if (has_failover_slots(client_) && !slot.failover && !slot.active)
      client_.run("ALTER_REPLICATION_SLOT " + quote_name(source_.slot)
                      + " (FAILOVER)",
                  outbox_statement_timeout);
    wal_end_at_start_ = std::stoull(
        database_->select_all("select pg_current_wal_flush_lsn() - '0/0'")
            .at(0)[0]);
    visible_.emplace(stream_.emplace(client_, source_), *database_);
    // The first keepalives can be older, and would move the slot back.
    confirmed_ = confirmable_ = received_ = slot.confirmed;
  }

  /// The stream is silent about rows that it does not replicate. And while a
  /// row blocks, only this query notices a server that is gone, or that is
  /// shutting down and waits for us to disconnect.
  void check_setup() {
    if (steady_clock::now() < next_setup_check_)
      return;
    if (copy_) // first, since the other queries may queue behind the waiter
      copy_->require_no_waiter();
    require_no(publication_problem(*database_, source_, table_.layout()));
    warn_of_unreplicated_parts();
    require_no(synchronous_standby_problem(*database_, client_, source_));
    if (is_creating_slot())
      blockers_ = database_
                      ->select_all(fmt::format(
                          "select ' (pid ' || "
                          "nullif((pg_blocking_pids({}))[1], 0) || ')'",
                          PQbackendPID(client_.handle())))
                      .at(0)[0];
    if (has_failover_slots(client_))
      absent_standbys_ = absent_standby_slots(*database_);
    if (absent_standbys_.empty())
      standbys_seen_at_ = system_clock::now();
    next_setup_check_ = steady_clock::now() + setup_check_interval;
  }

  /// The other partitions go on, since such a part may be only an archive.
  void warn_of_unreplicated_parts() {
    auto text = fmt::format(
        "{}",
        fmt::join(unreplicated_parts(*database_, source_, table_.layout()),
                  ". "));
    if (!text.empty() && text != unreplicated_) {
      if (journal_ != nullptr)
        journal_->record_warning(text);
      warnings_.push_back(text);
    }
    unreplicated_ = std::move(text);
  }

  source_settings source_;
  std::shared_ptr<outbox_database> database_;
  outbox_table table_;
  postgresql_client client_;
  server_text text_;
  insert_decoder decoder_;
  std::optional<initial_copy> copy_; ///< until `stream_` starts
  std::optional<change_stream> stream_;
  std::optional<visible_stream> visible_; ///< reads `stream_`
  slot_tracker tracker_;
  source_journal* journal_ = nullptr;
  pgoutput::lsn confirmed_ = 0;
  pgoutput::lsn confirmable_ = 0; ///< every row before it is acknowledged
  pgoutput::lsn received_ = 0;
  pgoutput::lsn wal_end_at_start_ = 0;
  steady_clock::time_point advanced_at_;
  std::chrono::milliseconds advance_interval_ = idle_advance_interval;
  std::deque<buffered_row> buffer_;
  std::size_t buffered_bytes_ = 0;
  std::optional<outbox_limits> limits_; ///< of the last `read`
  system_clock::time_point opened_at_ = system_clock::now();
  steady_clock::time_point next_setup_check_;
  std::string blockers_; ///< of the slot's creation
  std::string absent_standbys_;
  std::string unreplicated_; ///< the last warning
  system_clock::time_point standbys_seen_at_ = opened_at_;
  std::vector<std::string> warnings_;
};

} // namespace

std::unique_ptr<outbox_reader>
make_replication_reader(const source_settings& source,
                        std::shared_ptr<outbox_database> database,
                        outbox_table table) {
  return std::make_unique<replication_reader>(source, std::move(database),
                                              std::move(table));
}

} // namespace postrider::store
