#pragma once

#include "actors/keeper.hpp"
#include "actors/reader/endpoint_cache.hpp"
#include "actors/reader/pending_endings.hpp"
#include "actors/reader/postponed_rows.hpp"
#include "actors/reader/reader.hpp"
#include "actors/reader/recent_events.hpp"
#include "actors/supervision/metered.hpp"
#include "actors/supervision/request_watch.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <map>
#include <random>
#include <set>
#include <utility>

namespace postrider::actors {

struct reader_state;
using reader_ptr = metered_pointer<reader_actor, reader_state>;

/// What the reader knows. reader_questions.cpp decides what to ask the store
/// next, reader_order.cpp in which order the answers go out, and
/// reader_rest.cpp what it does while there is no work.
struct reader_state {
  static constexpr const char* name = "reader";
  static constexpr std::chrono::seconds patience{60};
  /// After an answer that was lost.
  static constexpr std::chrono::milliseconds shortest_pause{100};
  static constexpr std::chrono::milliseconds longest_pause{2'000};

  explicit reader_state(reader_ptr owner) : self{owner} {}
  ~reader_state() { end_rest(); }
  reader_state(const reader_state&) = delete;
  reader_state& operator=(const reader_state&) = delete;
  time_point now() const { return self->clock().now(); }

  // -- what others say -------------------------------------------------------
  void own(const owned_list& all);
  void left(const id_list& ids);
  void wake();
  void fresh(const fresh_ptr& what);
  void endpoints_changed();
  void gate(const gate_change& what);
  void tick(std::uint64_t generation);
  void forget_early(const std::set<std::uint16_t>& of);

  // -- what to ask next ------------------------------------------------------
  void go_on();
  template <class... Ts>
  auto ask(Ts&&... xs) {
    end_rest();
    busy = true;
    window.asking();
    return watch.ask(self, patience, store, std::forward<Ts>(xs)...);
  }

  /// An error handler that goes on after a pause.
  auto or_later() {
    return [this](const caf::error& fault) {
      busy = false;
      watch.done();
      // The store actor has logged any other error.
      const bool outage = is_outage(fault);
      if (options.counters->storage_up.exchange(!outage) && outage)
        options.log(level::warn, name,
                    "cannot read from the database, retrying: "
                        + text_of(fault));
      // What the lost answer held is found again; and it may have been a crash.
      window.restart(window.cursor());
      anew = true;
      poll = std::clamp(poll * 2, shortest_pause, longest_pause);
      woken = false;
      sleep();
    };
  }

  void answered();
  void ask_start();
  bool take_handed();
  /// Whether what was drawn is left for a moment to what this node commits just
  /// now: it will be handed over.
  bool wait_for_own();
  void look_again();
  time_point next_read_at(time_point asked, std::size_t found) const;
  void gather(const read_range& range, const delivery_list& found);
  bool ask_rows();
  void ask_late(const read_range& range);
  bool ask_shares();
  bool ask_due();
  bool ask_due_shares();
  bool ask_sweep();
  /// Until the next, when one took so long.
  std::chrono::milliseconds sweep_pause(std::chrono::nanoseconds took) const;
  bool ask_clock();
  /// What is due, to the drivers, with the endpoints as they are now.
  void tell_clock(const notice_list& due);
  void tell_gates();
  std::chrono::milliseconds shortest_poll() const;
  /// The longest wait while there are rows to read.
  std::chrono::milliseconds busy_poll() const {
    return std::min(options.poll_min * 6, options.poll_max);
  }
  void ask_peek();
  void ask_changes();
  void take_changes(const endpoint_changes& got);
  void tell_changed(const endpoint& what);
  void search_endings();
  /// Ends what was found, except the deliveries that a driver may be sending.
  bool ask_endings();

  // -- the order of what was found -------------------------------------------
  /// For rows of a statement that told nothing of transactions.
  void look_and_follow(delivery_list rows);
  /// What a transaction wrote behind the cursor goes before what it wrote
  /// beyond: both have become visible at once.
  void follow_late(delivery_list rows, int rounds = 0);
  /// They are still in the table: as if they had never been read.
  void give_back(const delivery_list& rows);
  void saw(const store::new_rows& got);
  /// Fetches what the rows need to be sent, then gives them to their drivers.
  void hand_out(delivery_list rows, bool were_read = true);
  void refresh_and_hand_out(delivery_list rows, bool were_read);
  delivery_list take_passable() {
    return postponed.take_passable(options.counters->unavailable, now());
  }
  /// The rows from `screened` on come from `take_passable`.
  void fetch(delivery_list rows, std::size_t screened, content_query query);
  void distribute(const delivery_list& rows, std::size_t screened,
                  const contents& got, time_point read_at);
  /// A message may have been lost: rows that were given away and are not heard
  /// of are asked for.
  void doubt();
  void gauge();
  void sleep();
  void note_changes(const std::vector<endpoint_ptr>& loaded);

  // -- without work ----------------------------------------------------------
  bool has_work() const;
  /// It has had none for a while.
  bool is_idle() const;
  /// Leaves the polling to the store if it is idle. Any query ends that.
  bool rest();
  void rested(bool was_quiet);
  void end_rest();

  reader_ptr self;
  reader_options options;
  read_store_actor store;
  request_watch watch;
  std::map<std::uint16_t, partition_actor> drivers;
  partition_list partitions;
  /// Endpoints whose gate was set while rows were on their way: those don't go
  /// out, as their order is no longer certain.
  std::set<std::int64_t> regated;
  std::set<std::uint16_t> gained; ///< their beginning is not known yet
  /// Gates that drivers of these have set already, for what they go on with.
  std::map<std::int64_t, gate_change> early;
  read_window window{read_limits{}};
  handover handed; ///< by the ingester, and not stepped over yet
  recent_events recent;
  endpoint_cache cache;
  postponed_rows postponed{window, cache};
  pending_endings endings;
  std::int64_t ended_upto = 0; ///< the highest id that it has ended
  time_point round_began{};    ///< no row in hand was read before
  sweep_query swept;
  bool distributed = false; ///< the database is on Citus
  time_point rows_at{};
  time_point shares_at{};
  time_point peek_at{};
  time_point due_at{};
  time_point sweep_at{};
  time_point refresh_at{};
  time_point clock_at{};
  time_point doubt_at{};
  time_point found_at{};      ///< when a read last found new rows
  time_point worked_at{};     ///< when it last had work, or ids were drawn
  time_point full_round_at{}; ///< when a rest no longer spares the queries
  std::int64_t idle_upto = 0; ///< the highest id at `worked_at`
  std::optional<std::stop_source> resting;
  std::chrono::milliseconds poll{2};
  std::size_t last_read = 0; ///< new rows; halved by each idle poll
  std::minstd_rand dice{1};
  time_point armed_for{};
  std::uint64_t ticks = 0;
  int turn = 6; ///< whose turn it was
  bool armed = false;
  bool busy = false;
  bool woken = false;
  bool has_read_shares = false; ///< in the last turn
  bool waiting = false; ///< for what this node is committing
  bool may_wait = true; ///< it has not just waited to no end
  bool anew = false;    ///< it may be another life of the database
};

} // namespace postrider::actors
