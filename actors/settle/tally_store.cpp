#include "actors/settle/tally_store.hpp"

#include "actors/store_watch.hpp"
#include "actors/supervision/metered.hpp"
#include "store/maintenance/tallies.hpp"

#include <caf/actor_system.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace postrider::actors {

namespace {

using namespace std::chrono;

struct tally_store_state;
using tally_store_ptr = metered_pointer<tally_store_actor, tally_store_state>;

struct tally_store_state {
  static constexpr const char* name = "tally_store";
  // A round takes no more than a hundredth of the time.
  static constexpr milliseconds shortest_pause{5'000};
  static constexpr milliseconds longest_pause{300'000};
  static constexpr int rest = 100;
  static constexpr milliseconds uncounted_pause{2'000};
  static constexpr int uncounted_chunk = 5'000;
  static constexpr minutes between_upkeeps{60};

  explicit tally_store_state(tally_store_ptr owner) : self{owner} {}

  void round() {
    const auto begun = steady_clock::now();
    store();
    if (begun >= next_upkeep)
      upkeep(begun);
    const auto took = ceil<milliseconds>(steady_clock::now() - begun);
    self->delayed_send(self,
                       std::clamp(took * rest, shortest_pause, longest_pause),
                       atom::tick_v);
  }

  void store() {
    const auto fresh = board->take();
    if (fresh.empty())
      return;
    const auto done = watch.run<bool>(store_query::upkeep, [&] {
      rows->add(fresh);
      return true;
    });
    if (done.flag == caf::rt_error)
      board->put_back(fresh);
  }

  void count_uncounted() {
    bool more = false;
    static_cast<void>(watch.run<bool>(store_query::upkeep, [&] {
      const auto ended = rows->add_uncounted(uncounted_chunk);
      const auto now = counters->database_now();
      for (const auto& one : ended)
        counters->meters.settle.record(one, true, now);
      more = std::ssize(ended) == uncounted_chunk;
      return true;
    }));
    self->delayed_send(self, more ? milliseconds{1} : uncounted_pause,
                       atom::again_v);
  }

  void upkeep(steady_clock::time_point now) {
    const auto left =
        watch.run<bool>(store_query::upkeep, [&] { return rows->forget(); });
    if (left.flag != caf::rt_error)
      next_upkeep = now + between_upkeeps;
  }

  tally_store_ptr self;
  store_watch watch;
  counters_ptr counters;
  std::shared_ptr<tally_board> board;
  std::unique_ptr<store::tallies> rows;
  steady_clock::time_point next_upkeep{};
};

tally_store_actor::behavior_type
tally_store(tally_store_ptr self, store_options options,
            std::shared_ptr<tally_board> board) {
  auto& st = self->state;
  st.rows = std::make_unique<store::tallies>(options.database);
  st.watch = {tally_store_state::name, std::move(options.log),
              options.counters};
  st.board = std::move(board);
  st.counters = options.counters;
  self->delayed_send(self, tally_store_state::uncounted_pause, atom::again_v);
  self->delayed_send(self, tally_store_state::shortest_pause, atom::tick_v);
  return {
      [&st](atom::tick) { st.round(); },
      [&st](atom::again) { st.count_uncounted(); },
      [&st](atom::flush) {
        st.store();
        return true;
      },
  };
}

} // namespace

tally_store_actor spawn_tally_store(caf::actor_system& system,
                                    store_options options,
                                    std::shared_ptr<tally_board> board) {
  return system.spawn<caf::detached>(tally_store, std::move(options),
                                     std::move(board));
}

} // namespace postrider::actors
