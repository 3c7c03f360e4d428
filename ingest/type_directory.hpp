#pragma once

#include "core/schema/payload_rules.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/events/event_types.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <string>

namespace postrider::api {

/// An event type whose payloads are judged.
struct known_type {
  std::int64_t version = 0;
  store::validation validate = store::validation::warn;
  /// Null when the database holds what this node can't read: nothing fits.
  std::shared_ptr<const payload_rules> rules;
};
using known_types = std::map<std::string, known_type, std::less<>>;

/// The event types that are judged, as this node knows them: read again when
/// events come and they are old, so an idle node asks nothing. A change holds
/// on every node `most_age` later at the latest, as long as it reaches the
/// database; else it goes on with what it knows. Thread-safe.
class type_directory {
public:
  using clock = std::chrono::steady_clock;

  /// From this age on they are read again beside the call that needs them.
  static constexpr std::chrono::seconds good_age{2};
  /// From this age on the call waits for that.
  static constexpr std::chrono::seconds most_age{4};
  /// But not for a database that has not answered for so long.
  static constexpr std::chrono::seconds patience{1};

  struct answer {
    std::shared_ptr<const known_types> types; ///< null: none is judged
    bool read_again = false;                  ///< somebody should, soon
    bool wait = false; ///< and this call has to wait for it
  };
  /// Takes no lock and copies nothing while no type is judged.
  answer find(clock::time_point now) const;

  /// Reads what has changed. Throws `store::error`.
  void read(store::catalog& db);
  /// It could not be read: what is known counts as fresh, if anything is.
  void missed();
  bool knows_nothing() const { return generation_ < 0; }
  /// What is known is out of date: the next call waits.
  void forget();

  /// False when somebody is at it already. Who has begun says when it is done.
  bool begin_reading();
  void done_reading();

private:
  std::atomic<std::shared_ptr<const known_types>> now_;
  std::atomic<bool> any_{false};
  std::atomic<std::int64_t> generation_{-1};
  /// When it was read; the least there is: never.
  std::atomic<clock::time_point> read_at_{clock::time_point::min()};
  std::atomic<unsigned> forgotten_{0}; ///< how often
  /// Since when the database has been asked; the least there is: it is not.
  std::atomic<clock::time_point> asked_at_{clock::time_point::min()};
  std::mutex reader_;
  std::uint64_t history_ = 0; ///< of `generation_`; guarded by `reader_`
};

} // namespace postrider::api
