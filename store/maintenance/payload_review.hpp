#pragma once

#include "core/retention.hpp"
#include "core/uuid.hpp"
#include "store/pg/transaction.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace postrider::store {

/// Decides about the payloads of some events, within one transaction. Each is
/// removed, or gets a row in `payload_check`, or has no lifetime.
class payload_review {
public:
  static constexpr int events_at_once = 5'000;

  /// `shortest_wait` is that of `next_payload_check`.
  payload_review(transaction& work, const retention_rules& rules,
                 payload_time now, std::chrono::milliseconds shortest_wait)
      : work_{work}, rules_{rules}, now_{now}, shortest_wait_{shortest_wait} {}

  /// Adds events that had a lifetime when they were last reviewed.
  void add_checks(std::span<const uuid> events);

  enum class tenants { all, rescanned };
  /// Adds events from the id `from`: at most `events_at_once`, of one day, and
  /// all below `until`. Returns where to continue.
  uuid add_range(const uuid& from, const uuid& until, tenants which);

  struct result {
    std::int64_t removed = 0;
    /// Some were left for the next step, which should come soon.
    bool more = false;
  };
  /// Takes the retention lock if a payload is due and the lock is free.
  result finish();

private:
  struct due_payload {
    uuid event;
    payload_time due;
    std::int64_t first_delivery = 0;
    std::int64_t last_delivery = 0;
    std::int64_t bytes = 0; ///< on disk
  };

  void add(const pqxx::result& events, tenants which, bool had_lifetime);
  void choose_unneeded(std::span<const due_payload> block);
  void postpone(const due_payload& one);
  void remove_chosen();

  transaction& work_;
  const retention_rules& rules_;
  payload_time now_;
  std::chrono::milliseconds shortest_wait_;
  /// By neighbouring delivery ids.
  std::map<std::int64_t, std::vector<due_payload>> due_;
  std::map<payload_time, std::vector<uuid>> checks_;
  std::vector<uuid> chosen_;
  std::map<day, std::int64_t> freed_;
  std::int64_t chosen_bytes_ = 0;
  bool postponed_ = false;
};

} // namespace postrider::store
