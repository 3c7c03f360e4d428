#pragma once

#include "core/uuid.hpp"

#include <string_view>
#include <unordered_map>

namespace postrider::store {

/// Rows that are still pending in their table but must not be read again, in
/// about 40 bytes each: those that wait for an event's deliveries, or are
/// parked. If the hashes of two ids collide, one row waits for the other.
class waiting_rows {
public:
  /// No further rows are read while so many wait for deliveries.
  static constexpr std::size_t limit = 2'000'000;

  std::size_t size() const { return events_.size(); }
  bool contains(std::string_view id) const {
    return events_.contains(hash(id));
  }
  void add(std::string_view id, const uuid& event) {
    events_[hash(id)] = hash(event);
  }
  /// Does nothing if the row now waits for another event.
  void remove(std::string_view id, const uuid& event) {
    if (const auto at = events_.find(hash(id));
        at != events_.end() && at->second == hash(event))
      events_.erase(at);
  }

private:
  template <class Value>
  static std::size_t hash(const Value& value) {
    return std::hash<Value>{}(value);
  }

  std::unordered_map<std::size_t, std::size_t> events_;
};

} // namespace postrider::store
