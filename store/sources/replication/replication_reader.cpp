#include "store/sources/replication/replication_reader.hpp"

#include "store/sources/replication/change_stream.hpp"
#include "store/sources/replication/initial_copy.hpp"
#include "store/sources/replication/insert_decoder.hpp"
#include "store/sources/replication/replication_setup.hpp"

#include <fmt/format.h>

#include <deque>
#include <set>
#include <thread>
#include <unordered_set>

namespace postrider::store {

namespace {

using std::chrono::steady_clock;
using std::chrono::system_clock;

constexpr std::chrono::milliseconds replication_read_wait{100};
constexpr std::chrono::seconds slot_creation_wait{3};
constexpr std::chrono::seconds setup_check_interval{2};
constexpr std::chrono::seconds visibility_wait{2};

// The copy and the slot's creation last as long as they have to. The other
// settings fix the text form of values.
constexpr const char* replication_settings =
    "set statement_timeout = 0; set lock_timeout = 0; set jit = off; "
    "set idle_in_transaction_session_timeout = 0; set timezone = 'UTC'; "
    "set datestyle = 'ISO'; set bytea_output = hex; "
    "select set_config(name, '0', false) from pg_settings "
    "where name in ('idle_session_timeout', 'transaction_timeout')";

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
        decoder_{table_, text_, source.columns} {
    create_missing_publication(*database_, source_, table_.layout());
    client_.run(replication_settings, outbox_statement_timeout);
    if (find_slot(*database_, source_.slot)) {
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
    copy_.emplace(client_, table_, text_, slot ? "" : name)
        .await_snapshot(steady_clock::now() + slot_creation_wait);
  }

  std::vector<outbox_row> read(const outbox_limits& limits,
                               std::span<const std::string>) override {
    limits_ = limits;
    check_setup();
    fill(limits, replication_read_wait);
    std::vector<outbox_row> rows;
    std::size_t bytes = 0;
    for (const auto& entry : buffer_) {
      if (is_full(rows.size(), bytes, limits))
        break;
      bytes += row_bytes(rows.emplace_back(entry.row));
    }
    return rows;
  }

  void acknowledge(std::span<const std::string> published,
                   std::span<const std::string> failed) override {
    // An id can be inserted again after it was deleted.
    std::unordered_multiset<std::string_view> done{published.begin(),
                                                   published.end()};
    done.insert(failed.begin(), failed.end());
    std::set<std::uint32_t> transactions;
    std::size_t count = 0;
    for (; count < buffer_.size() && done.extract(buffer_[count].row.id);
         ++count)
      transactions.insert(buffer_[count].transaction);
    complete(published, transactions);
    for (; count > 0; --count) {
      if (stream_)
        stream_->confirm(buffer_.front().then_confirm);
      buffered_bytes_ -= row_bytes(buffer_.front().row);
      buffer_.pop_front();
    }
    if (stream_)
      stream_->report();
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
    if (const auto slot = find_slot(*database_, copy_ ? copy_slot_name(source_)
                                                      : source_.slot))
      out.retained_wal_bytes = slot->retained_bytes;
    return out;
  }

  void interrupt() override {
    client_.interrupt();
    table_.interrupt();
  }

private:
  struct buffered_row {
    outbox_row row;
    std::uint32_t transaction = 0;
    std::chrono::sys_time<std::chrono::milliseconds> committed_at{};
    /// Where the slot may advance once this row is acknowledged.
    pgoutput::lsn then_confirm = 0;
  };

  static bool is_full(std::size_t rows, std::size_t bytes,
                      const outbox_limits& limits) {
    return rows >= limits.rows || (rows > 0 && bytes >= limits.bytes);
  }

  /// Buffers the rows that have arrived, waiting only for the first.
  void fill(const outbox_limits& limits, std::chrono::milliseconds wait) {
    const auto start = steady_clock::now();
    // Changes to other tables can keep arriving without adding a row.
    while (!is_full(buffer_.size(), buffered_bytes_, limits)
           && steady_clock::now() < start + replication_read_wait
           && receive(limits, buffer_.empty() ? start + wait : start)) {
    }
    if (stream_)
      stream_->report();
  }

  bool receive(const outbox_limits& limits, steady_clock::time_point deadline) {
    if (stream_) {
      const auto message = stream_->next(deadline);
      if (message)
        apply(*message, limits);
      return message.has_value();
    }
    if (!copy_)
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
      if (!transaction_)
        throw error{error::kind::broken,
                    "the server sent a row outside a transaction"};
      const auto current = *transaction_;
      if (auto row = decoder_.decode(*insert, limits))
        push({std::move(*row), current.transaction, current.committed_at});
    } else if (const auto* table = std::get_if<pgoutput::relation>(&message)) {
      decoder_.describe(*table);
    } else if (const auto* begin = std::get_if<pgoutput::begin>(&message)) {
      transaction_ = *begin;
    } else if (const auto* commit = std::get_if<pgoutput::commit>(&message)) {
      transaction_.reset();
      confirm_after_buffer(commit->end);
    } else if (const auto* alive = std::get_if<pgoutput::keepalive>(&message)) {
      if (!transaction_)
        confirm_after_buffer(alive->sent);
    }
  }

  void push(buffered_row entry) {
    buffered_bytes_ += row_bytes(entry.row);
    buffer_.push_back(std::move(entry));
  }

  void confirm_after_buffer(pgoutput::lsn position) {
    if (!buffer_.empty())
      buffer_.back().then_confirm = position;
    else if (stream_)
      stream_->confirm(position);
  }

  /// A transaction is streamed just before it becomes visible, or long before
  /// if it waits for a synchronous standby. Until then its rows cannot be
  /// marked.
  void complete(std::span<const std::string> ids,
                const std::set<std::uint32_t>& transactions) {
    if (source_.mode == source_settings::completion::keep)
      return;
    if (table_.complete(ids) == ids.size() || !stream_ || transactions.empty())
      return;
    const auto running = fmt::format(
        "select 1 from pg_locks where transactionid::text::bigint in ({})",
        fmt::join(transactions, ","));
    const auto deadline = steady_clock::now() + visibility_wait;
    while (!database_->select_all(running).empty()
           && steady_clock::now() < deadline)
      std::this_thread::sleep_for(std::chrono::milliseconds{5});
    table_.complete(ids);
  }

  void start_stream() {
    copy_.reset();
    database_->select_all(
        "select pg_drop_replication_slot(slot_name) from pg_replication_slots "
        "where database = current_database() and slot_name = "
        + database_->text_literal(copy_slot_name(source_)));
    client_.run(text_.disable_conversion_sql(), outbox_statement_timeout);
    auto& stream = stream_.emplace(client_, source_);
    // The first keepalives can be older, and would move the slot back.
    if (const auto slot = find_slot(*database_, source_.slot))
      stream.confirm(slot->confirmed);
  }

  /// The stream is silent about a table that left the publication. And while a
  /// row blocks, only this query notices a server that is gone, or that is
  /// shutting down and waits for us to disconnect.
  void check_setup() {
    if (steady_clock::now() < next_setup_check_)
      return;
    if (const auto problem =
            publication_problem(*database_, source_, table_.layout());
        !problem.empty())
      throw error{error::kind::broken, problem};
    next_setup_check_ = steady_clock::now() + setup_check_interval;
  }

  source_settings source_;
  std::shared_ptr<outbox_database> database_;
  outbox_table table_;
  postgresql_client client_;
  server_text text_;
  insert_decoder decoder_;
  std::optional<initial_copy> copy_; ///< until `stream_` starts
  std::optional<change_stream> stream_;
  std::optional<pgoutput::begin> transaction_; ///< the one being received
  std::deque<buffered_row> buffer_;
  std::size_t buffered_bytes_ = 0;
  std::optional<outbox_limits> limits_; ///< of the last `read`
  system_clock::time_point opened_at_ = system_clock::now();
  steady_clock::time_point next_setup_check_;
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
