#include "actors/reader/content_loader.hpp"
#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <condition_variable>
#include <mutex>

namespace postrider::actors {

namespace {

// The others come with the next question.
constexpr int most_notices = 1'000;

struct read_store_state {
  static constexpr const char* name = "read_store";

  explicit read_store_state(
      metered_pointer<read_store_actor, read_store_state>) {}

  template <class T, class Call>
  caf::result<T> run(store_query what, Call call) {
    return watch.run<T>(what, std::move(call));
  }

  /// Sleeps on its own thread, since a poll by the reader's timer wakes three
  /// threads twice each.
  caf::result<bool> rest(const rest_query& asked) {
    using std::chrono::steady_clock;
    const auto until = steady_clock::now() + asked.length;
    std::mutex sleeping;
    std::unique_lock lock{sleeping};
    std::condition_variable_any alarm;
    for (;;) {
      alarm.wait_until(lock, asked.cancelled, polled_at + asked.every,
                       [] { return false; });
      if (asked.cancelled.stop_requested())
        return false;
      polled_at = steady_clock::now();
      auto quiet = run<bool>(store_query::peek,
                             [&] { return reader->is_quiet(asked.seen); });
      if (quiet.flag == caf::rt_error || !quiet.value.get_as<bool>(0)
          || polled_at >= until)
        return quiet;
    }
  }

  contents content(const content_query& asked) {
    contents out;
    loader.load_events(*reader, asked, out);
    loader.load_endpoints(*reader, asked, out);
    if (!asked.ordered.empty())
      out.places = reader->places(asked.ordered);
    if (!asked.retried.empty())
      out.sequence_offsets = reader->sequence_offsets(asked.retried);
    return out;
  }

  endpoint_changes changes(std::int64_t version) {
    if (version < 0)
      return {{}, reader->endpoint_version()};
    auto out = loader.load_changes(*reader, version, most_notices);
    // Their versions say nothing of what else has changed.
    for (auto& one : reader->unlocked())
      out.changed.push_back(std::move(one));
    tell_locked();
    return out;
  }

  int end(const store::owner_endings& asked) {
    const auto ended = reader->end(node, asked);
    counters->meters.health.trimmed.add(static_cast<std::uint64_t>(
        std::ranges::count_if(ended, &store::ending::is_surplus)));
    return static_cast<int>(ended.size());
  }

  /// Said when there are some, and when there are none any more.
  void tell_locked() {
    const auto now = reader->locked();
    const auto before = counters->locked_endpoints.exchange(now);
    if (now > 0 && before == 0)
      log(level::error, name,
          "no key in storage.secret_key_file decrypts the secrets of some "
          "endpoints; their deliveries wait until the key is added");
    else if (now == 0 && before > 0)
      log(level::info, name, "all endpoint secrets can be decrypted");
  }

  store_watch watch;
  uuid node;
  log_sink log;
  counters_ptr counters;
  std::unique_ptr<store::reader> reader;
  content_loader loader;
  time_point polled_at; ///< in the last rest
};

read_store_actor::behavior_type
read_store(metered_pointer<read_store_actor, read_store_state> self,
           store_options options) {
  auto& st = self->state;
  st.reader = std::make_unique<store::reader>(options.database);
  st.reader->use_secret_keys(options.keys);
  st.watch = {read_store_state::name, options.log, options.counters};
  st.node = options.node;
  st.log = options.log;
  st.counters = options.counters;
  return {
      [&st](atom::peek) {
        return st.run<store::new_rows>(store_query::peek,
                                       [&] { return st.reader->peek(); });
      },
      [&st](atom::rest, const rest_query& q) { return st.rest(q); },
      [&st](atom::start, const partition_list& of) {
        return st.run<std::int64_t>(store_query::claim,
                                    [&] { return st.reader->start_of(of); });
      },
      [&st](atom::read, const read_query& q) {
        return st.run<store::new_rows>(store_query::claim, [&] {
          const auto& [after, upto, limit, leap] = q.range;
          return leap ? st.reader->leap(q.partitions, after, upto, q.skip)
                      : st.reader->read(q.partitions, after, upto, q.skip,
                                        limit);
        });
      },
      [&st](atom::share, const share_query& q) {
        return st.run<delivery_list>(store_query::claim, [&] {
          return st.reader->read_lagging(q.wanted, q.upto);
        });
      },
      [&st](atom::due, const due_query& q) {
        return st.run<store::due_rows>(store_query::claim, [&] {
          if (!q.only.empty())
            return st.reader->read_due(q.only);
          return st.reader->read_due(q.partitions, q.after, q.skip, q.limit);
        });
      },
      [&st](atom::sweep, const sweep_query& q) {
        return st.run<store::swept_rows>(store_query::claim, [&] {
          auto out = st.reader->sweep(q.partition, q.after, q.limit);
          if (!q.retries_of.empty())
            st.reader->sweep_retries(q.retries_of, q.retries_after, q.limit,
                                     out);
          if (!q.ahead.empty())
            out.empty_ahead = st.reader->count_empty(q.ahead);
          return out;
        });
      },
      [&st](atom::clock, const partition_list& of) {
        return st.run<notice_list>(store_query::claim, [&] {
          return st.reader->health_due(of, most_notices);
        });
      },
      [&st](atom::content, const content_query& q) {
        return st.run<contents>(store_query::content,
                                [&] { return st.content(q); });
      },
      [&st](atom::cancel, const store::owner_endings& asked) {
        return st.run<int>(store_query::upkeep, [&] { return st.end(asked); });
      },
      [&st](atom::changed, std::int64_t version) {
        return st.run<endpoint_changes>(store_query::content,
                                        [&] { return st.changes(version); });
      },
  };
}

} // namespace

read_store_actor spawn_read_store(caf::actor_system& system,
                                  store_options options) {
  return system.spawn<caf::detached>(read_store, std::move(options));
}

} // namespace postrider::actors
