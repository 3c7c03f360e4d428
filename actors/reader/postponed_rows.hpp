#pragma once

#include "actors/reader/endpoint_cache.hpp"
#include "core/ordering/unavailable_members.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace postrider::actors {

/// Whether the endpoint's rows go through `postponed_rows`.
bool has_stream_rules(const endpoint& to);

/// Takes the time from `since` to `now` off what is left to the row's deadline.
void age(delivery& row, time_point since, time_point now);

/// What one pass over rows in id order has found so far.
struct stream_screen {
  std::map<std::int64_t, std::int64_t> upto; ///< `safe_upto` by endpoint
  std::set<std::pair<std::int64_t, std::int64_t>> stopped; ///< scope and stream
};

/// Rows that may not be sent as soon as they are read: an earlier delivery of
/// their order group or strict stream is still unread, may still be committed,
/// or is being sent without a number. They stay in the prefetch buffer
/// meanwhile.
class postponed_rows {
public:
  postponed_rows(read_window& window, const endpoint_cache& cache)
      : window_{window}, cache_{cache} {}

  bool empty() const { return rows_.empty(); }
  bool contains(std::int64_t id) const { return rows_.contains(id); }
  /// `row.remaining` counts from `since`.
  void add(const delivery& row, time_point since, std::int64_t predecessor = 0);
  /// If it is here, it leaves the prefetch buffer, to be read again.
  void give_back(std::int64_t id);
  void give_back_all(std::int64_t endpoint);
  /// Notes which of these endpoints begin to number their deliveries. Call it
  /// before the cache gets them.
  void note_numbering(const std::vector<endpoint_ptr>& loaded);

  /// Removes and returns the rows that need not wait any longer.
  std::vector<delivery> take_passable(const unavailable_members& unavailable,
                                      time_point now);

  enum class placed : std::uint8_t {
    ready,
    not_ready,  ///< postponed again or given back
    awaits_due, ///< postponed until its predecessor is read, which is due
  };
  /// Adds what the database says about the stream of a row from
  /// `take_passable`, which was asked at `asked_at`.
  placed place(delivery& row, const endpoint& to,
               const store::stream_place& found, stream_screen& screen,
               const unavailable_members& unavailable, time_point asked_at);

private:
  struct entry {
    delivery row;
    time_point since;
    std::int64_t predecessor = 0; ///< the id of a due row that it waits for
  };

  std::int64_t safe_upto(const endpoint& to,
                         const unavailable_members& unavailable) const;
  std::int64_t member_upto(std::int64_t member, std::int64_t group,
                           const unavailable_members& unavailable) const;
  bool may_pass(const delivery& row, const endpoint& to, stream_screen& screen,
                const unavailable_members& unavailable) const;
  /// Its endpoint is being read again from an earlier id.
  bool is_rewound(const delivery& row) const;
  bool follows_unnumbered(const delivery& row) const;
  void prune_unnumbered();

  read_window& window_;
  const endpoint_cache& cache_;
  std::map<std::int64_t, entry> rows_; ///< by id
  /// By endpoint: the ids that went to a partition actor before it began to
  /// number. No later row is numbered until they have left the prefetch buffer,
  /// since one that failed or was read again would count as a late commit.
  std::map<std::int64_t, std::set<std::int64_t>> unnumbered_;
};

} // namespace postrider::actors
