#pragma once

#include "tests/actors/fakes.hpp"
#include "tests/core/ordering/read_window_table.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <stop_token>
#include <string>

namespace postrider::testing {

/// A database for a reader: the model table, and what happens to its answers.
struct read_world {
  model_table table;
  std::map<std::string, int> asked;
  std::map<std::int64_t, endpoint_ptr> endpoints;
  std::vector<endpoint_ptr> changed;
  actors::notice_list notices;
  std::vector<store::owner_endings> ended; ///< as asked; no row is removed
  std::int64_t version = 0;
  std::stop_token rest_cancelled; ///< of the latest rest
  bool away = false;
  /// The next question gets no answer at all.
  bool silent = false;
  /// Contents are answered only when the test says `free`.
  bool hold_contents = false;
  /// Called before each ordinary read.
  std::function<void()> at_read;
  /// Called before each read of lagging endpoints.
  std::function<void()> at_share;
  /// Called before each answer to a sweep.
  std::function<void()> at_sweep;

  /// One committed row.
  std::int64_t add(std::int64_t endpoint = 1, std::uint16_t partition = 0) {
    const auto by = table.begin();
    auto row = sample_row(0, endpoint);
    row.partition = partition;
    row.event = event_of(table.allocated() + 1);
    const auto id = table.draw(by, row);
    table.commit(by);
    return id;
  }
};

using fake_read_store_actor =
    actors::read_store_actor::extend<caf::reacts_to<atom::free>,
                                     caf::reacts_to<atom::tick>>;

struct fake_read_store_state {
  std::vector<std::pair<caf::typed_response_promise<actors::contents>,
                        actors::contents>>
      held;
  /// The open rest. A timer polls for it, and stays set until it has ended.
  actors::rest_query rest;
  actors::time_point rest_until;
  caf::typed_response_promise<bool> rest_answer;
};

inline bool is_quiet(const read_world& world, const store::read_state& seen) {
  return world.table.allocated() == seen.allocated && world.changed.empty()
         && statements::due(world.table.look(), seen.partitions, seen.due_after,
                            {}, 1)
                .empty();
}

inline store::new_rows rows_of(const read_world& world,
                               const model_table::view& view,
                               std::vector<delivery> rows) {
  store::new_rows out;
  out.seen.xmax = view.xmax;
  out.seen.running = view.running;
  out.seen.next = view.next;
  out.allocated = world.table.allocated();
  out.rows = std::move(rows);
  return out;
}

inline std::vector<read_share>
as_shares(const std::vector<store::lagging>& wanted) {
  std::vector<read_share> out;
  for (const auto& one : wanted)
    out.push_back({one.partition, one.endpoint, one.after, one.room, one.held,
                   false, 0, one.unattempted});
  return out;
}

inline store::due_rows due_of(const model_table::view& view,
                              const actors::due_query& q) {
  if (!q.only.empty())
    return {view.now, statements::due(view, as_shares(q.only)), view.now};
  store::due_rows out;
  out.now = view.now;
  out.rows = statements::due(view, q.partitions, q.after, q.skip, q.limit);
  out.upto = std::ssize(out.rows) < q.limit || out.rows.empty()
                 ? out.now
                 : out.rows.back().due;
  return out;
}

inline std::vector<delivery> share_of(const model_table::view& view,
                                      const actors::share_query& q) {
  return statements::share(view, as_shares(q.wanted), q.upto);
}

inline store::swept_rows sweep_of(const model_table::view& view,
                                  const actors::sweep_query& q) {
  auto found = statements::sweep(view, q.partition, q.after, q.limit);
  const auto occupied = std::ranges::find_first_of(q.ahead, view.rows, {}, {},
                                                   &delivery::partition);
  return {std::move(found.rows), found.upto, 0,
          static_cast<int>(occupied - q.ahead.begin())};
}

inline fake_read_store_actor::behavior_type fake_read_store(
    fake_read_store_actor::stateful_pointer<fake_read_store_state> self,
    read_world* world) {
  const auto reply = [=]<class Call>(const char* what, Call call)
      -> caf::result<decltype(call(world->table.look()))> {
    ++world->asked[what];
    if (std::exchange(world->silent, false))
      return self->make_response_promise<decltype(call(world->table.look()))>();
    if (world->away)
      return away();
    return call(world->table.look());
  };
  return {
      [=](atom::peek) {
        return reply("peek",
                     [=](auto view) { return rows_of(*world, view, {}); });
      },
      [=](atom::rest, const actors::rest_query& q) -> caf::result<bool> {
        ++world->asked["rest"];
        world->rest_cancelled = q.cancelled;
        auto& st = self->state;
        if (st.rest_answer.pending())
          st.rest_answer.deliver(false);
        else
          self->delayed_send(self, q.every, atom::tick_v);
        st.rest = q;
        st.rest_until = self->clock().now() + q.length;
        return st.rest_answer = self->make_response_promise<bool>();
      },
      [=](atom::tick) {
        auto& st = self->state;
        if (world->away)
          st.rest_answer.deliver(away());
        else if (st.rest.cancelled.stop_requested()
                 || !is_quiet(*world, st.rest.seen))
          st.rest_answer.deliver(false);
        else if (self->clock().now() >= st.rest_until)
          st.rest_answer.deliver(true);
        else
          self->delayed_send(self, st.rest.every, atom::tick_v);
      },
      [=](atom::start, const actors::partition_list& of) {
        return reply("start", [&](auto view) {
          return statements::start_of(view, of, world->table.allocated());
        });
      },
      [=](atom::read, const actors::read_query& q) {
        return reply("read", [&](auto view) {
          if (world->at_read)
            world->at_read();
          return rows_of(*world, view,
                         statements::read(view, q.partitions, q.range, q.skip));
        });
      },
      [=](atom::share, const actors::share_query& q) {
        return reply("share", [&](auto view) {
          if (world->at_share)
            world->at_share();
          return share_of(view, q);
        });
      },
      [=](atom::due, const actors::due_query& q) {
        return reply("due", [&](auto view) { return due_of(view, q); });
      },
      [=](atom::sweep, const actors::sweep_query& q) {
        return reply("sweep", [&](auto view) {
          if (world->at_sweep)
            world->at_sweep();
          return sweep_of(view, q);
        });
      },
      [=](atom::clock, const actors::partition_list&) {
        return reply("clock",
                     [=](auto) { return std::exchange(world->notices, {}); });
      },
      [=](atom::content,
          const actors::content_query& q) -> caf::result<actors::contents> {
        ++world->asked["content"];
        if (std::exchange(world->silent, false))
          return self->make_response_promise<actors::contents>();
        if (world->away)
          return away();
        actors::contents out;
        for (const auto& id : q.events) {
          event_content event;
          event.id = id;
          out.events[id] = std::make_shared<const event_content>(event);
        }
        for (const auto id : q.endpoints)
          if (const auto at = world->endpoints.find(id);
              at != world->endpoints.end())
            out.endpoints.push_back(at->second);
        if (!world->hold_contents)
          return out;
        auto promise = self->make_response_promise<actors::contents>();
        self->state.held.emplace_back(promise, out);
        return promise;
      },
      [=](atom::cancel, const store::owner_endings& asked) {
        world->ended.push_back(asked);
        return reply("end", [](const auto&) { return 0; });
      },
      [=](atom::changed, std::int64_t) {
        return reply("changed", [=](auto) {
          return actors::endpoint_changes{std::exchange(world->changed, {}),
                                          world->version};
        });
      },
      [=](atom::free) {
        for (auto& [promise, what] : std::exchange(self->state.held, {}))
          promise.deliver(what);
      },
  };
}

struct driver_record {
  std::vector<std::int64_t> claimed;
  actors::work_list works;
  actors::endpoint_list endpoints;
  std::vector<std::int64_t> gates_set;
  std::vector<std::int64_t> gates_read;
  actors::clock_list clocked;
};

inline driver_ears ears_of(driver_record* seen) {
  driver_ears out;
  out.claimed = [=](const actors::work_list& some) {
    for (const auto& one : some) {
      seen->claimed.push_back(one.row.id);
      seen->works.push_back(one);
    }
  };
  out.endpoints = [=](const actors::endpoint_list& some) {
    seen->endpoints.insert(seen->endpoints.end(), some.begin(), some.end());
  };
  out.gate_set = [=](std::int64_t id) { seen->gates_set.push_back(id); };
  out.gate_read = [=](std::int64_t id) { seen->gates_read.push_back(id); };
  out.clock = [=](const actors::clock_list& some) {
    seen->clocked.insert(seen->clocked.end(), some.begin(), some.end());
  };
  return out;
}

} // namespace postrider::testing
