#pragma once

#include "store/database.hpp"
#include "store/pg/transaction.hpp"

#include <memory>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// A libpqxx connection for the calm paths: connects when first used, and
/// again after anything but a conflict has gone wrong. No run takes longer
/// than the statement timeout and the silence of its database, whether the
/// server answers or not. Throws `store::error`; not thread-safe.
class session {
public:
  session(database where, std::string application_name);
  ~session();
  session(const session&) = delete;
  session& operator=(const session&) = delete;

  /// Runs `job(transaction&)` in a transaction and commits it. A throw rolls
  /// it back. One whose commit did not reach the synchronous standby throws
  /// too, as one whose answer was lost.
  template <class Job>
  auto run(Job job) {
    const call running{*this};
    try {
      auto work = begin();
      if constexpr (std::is_void_v<decltype(job(work))>) {
        job(work);
        work.commit();
        end();
      } else {
        auto out = job(work);
        work.commit();
        end();
        return out;
      }
    } catch (...) {
      rethrow();
    }
  }

  /// Runs statements outside a transaction block. Several form one implicit
  /// transaction, which commits without another round trip.
  pqxx::result execute(const std::string& sql);

  /// As `execute`, for one constant query that a job repeats to learn whether
  /// it has work. It is planned once, without sequential scans. A pooled
  /// connection keeps its previous user's name, which spares a round trip.
  pqxx::result poll(const std::string& sql);

  /// For a session-level lock: while `yes`, the connection is not returned to
  /// the pool between calls, and is closed if the session ends.
  void keep_connection(bool yes);
  /// Identifies the connection to the server that was used last; 0: none.
  std::uint64_t serial() const;

private:
  class impl;

  /// Returns a pooled connection once its transaction is destroyed.
  struct call {
    session& of;
    ~call() { of.finish(); }
  };

  transaction begin();
  void end();
  void finish();
  [[noreturn]] void rethrow();

  std::unique_ptr<impl> impl_;
};

/// Array parameters in text form.
std::string text_array(std::span<const std::string> values);
std::string number_array(std::span<const std::int64_t> values);

} // namespace postrider::store
