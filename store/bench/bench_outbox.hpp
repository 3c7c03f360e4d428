#pragma once

#include "store/bench/bench_rows.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace postrider::store {

class session;

/// An application's database with the table `outbox.outbox`, in the private
/// cluster of a benchmark. Throws `error`; not thread-safe.
class bench_outbox {
public:
  static constexpr const char* table = "outbox.outbox";
  static constexpr const char* publication = "bench";

  /// Creates the database unless it exists. `engine_url` is the URL of
  /// Postrider's database, and has a query.
  explicit bench_outbox(const std::string& engine_url);
  ~bench_outbox();
  bench_outbox(const bench_outbox&) = delete;
  bench_outbox& operator=(const bench_outbox&) = delete;

  const std::string& url() const noexcept { return url_; }

  /// Drops the table with its publications and slots, ending their readers.
  void clear();
  /// Replaces it by one for the preset `relay`, with the added column `stream`.
  void create_table();
  /// Later rows reach this slot through `publication`.
  void create_slot(const std::string& name);

  /// `peer` is the table that pg-transactional-outbox creates.
  enum class layout : std::uint8_t { relay, peer };

  /// Event n belongs to stream n modulo `streams`.
  struct events {
    std::uint64_t first = 0;
    std::uint64_t count = 0;
    std::size_t streams = 1;
    std::string type;
    bench_rows::payload_parts payload;
  };
  /// In one transaction.
  void insert(layout columns, const events& rows);
  /// Bypasses the table: publishes them in Postrider's database.
  void publish(const std::string& tenant, const events& rows);
  void vacuum();
  bool any_pending(layout columns);
  /// Of the layout `relay`; empty if no row is pending.
  std::string newest_pending_type();

  /// One pass of a handwritten relay: locks the 100 oldest rows, calls `send`
  /// for each, marks them and commits. Returns their number.
  std::size_t relay_batch(
      const std::function<void(const std::string& type, std::string_view body)>&
          send);

private:
  std::string url_;
  std::unique_ptr<session> engine_;
  std::unique_ptr<session> application_;
};

} // namespace postrider::store
