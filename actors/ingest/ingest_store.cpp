#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include "core/failpoint.hpp"
#include "store/ingest/ingester.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <string_view>
#include <unordered_map>

namespace postrider::actors {

namespace {

// Payloads of one commit that are kept for the reader at most.
constexpr std::size_t most_bytes = 1 << 20;

/// As the reader would find it.
event_ptr content_of(new_event&& from, const ingest_result& result,
                     std::int64_t last_delivery) {
  auto out = std::make_shared<event_content>();
  out->id = result.id;
  out->deliveries = result.deliveries;
  out->last_delivery = last_delivery;
  out->type = std::move(from.type);
  out->content_type = from.content_type.empty() ? "application/json"
                                                : std::move(from.content_type);
  out->headers = std::move(from.headers);
  out->unquoted_headers = std::move(from.unquoted_headers);
  out->traceparent = std::move(from.traceparent);
  out->key = std::move(from.key);
  out->correlation_id = std::move(from.correlation_id);
  out->producer = std::move(from.producer);
  out->schema_version = std::move(from.schema_version);
  out->ordering_key = std::move(from.ordering_key);
  out->occurred_at = from.occurred_at;
  out->kind = from.kind;
  POSTRIDER_IF_FAILS("defect.reprinted", std::erase(from.payload, ' '));
  out->payload = std::make_shared<const std::string>(std::move(from.payload));
  return out;
}

struct ingest_store_state {
  static constexpr const char* name = "ingest_store";

  explicit ingest_store_state(
      metered_pointer<ingest_store_actor, ingest_store_state>) {}

  /// One transaction for all calls, then each its own part of the results.
  fresh_ptr commit(ingest_batch calls) {
    const bool is_unbounded = calls.front()->max_work == 0;
    const auto max_work = is_unbounded && calls.front()->count() > 1
                              ? work_until_timeout
                              : calls.front()->max_work;
    // They were told "unknown" while this actor waited for the database; their
    // producers have sent them again by now.
    std::erase_if(calls, [](const auto& call) { return call->answered(); });
    std::vector<new_event> all;
    for (const auto& call : calls) {
      auto events = call->take();
      std::move(events.begin(), events.end(), std::back_inserter(all));
    }
    POSTRIDER_IF_FAILS("defect.answer_first",
                       answer(calls, std::vector<ingest_result>(all.size())));
    POSTRIDER_FAILPOINT("ingest.before_insert");
    const auto began = std::chrono::steady_clock::now();
    auto fresh = std::make_shared<fresh_batch>();
    try {
      auto got = write(all, max_work);
      if (!got.excess_work.empty())
        return turn_back(calls, std::move(all), got, is_unbounded);
      record(calls, all, began);
      observe_costs(all, got.results);
      answer(calls, got.results);
      hand_over(std::move(got), std::move(all), *fresh);
    } catch (const store::error& fault) {
      record(calls, all, began);
      if (fault.what_kind() == store::error::kind::transient)
        throw;
      // Some event is refused by the statement itself: it must not take the
      // others with it.
      one_by_one(calls, all);
    }
    return fresh;
  }

  /// Nothing was stored. The calls are queued again, with better estimates,
  /// except a source's, which then offers fewer rows. `is_final` means that no
  /// commit may take more.
  fresh_ptr turn_back(const ingest_batch& calls, std::vector<new_event> all,
                      const store::ingested& got, bool is_final) {
    for (std::size_t i = 0; i < all.size(); ++i)
      counters->costs.raise(all[i].tenant, got.excess_work[i]);
    auto from = std::make_move_iterator(all.begin());
    for (const auto& call : calls) {
      const auto to =
          std::next(from, static_cast<std::ptrdiff_t>(call->count()));
      if (call->alone() && call->count() > 1)
        call->finish(ingest_status::stored, got.results);
      else if (is_final)
        call->finish(ingest_status::too_costly, {});
      else
        call->restore({from, to});
      from = to;
    }
    return std::make_shared<fresh_batch>(
        fresh_batch{.made = {},
                    .events = {},
                    .distributed = got.distributed,
                    .too_costly = true});
  }

  void observe_costs(const std::vector<new_event>& events,
                     const std::vector<ingest_result>& results) {
    if (counters->costs.all_ordinary()
        && std::ranges::all_of(results, [](const auto& one) {
             return one.deliveries <= ingest_costs::ordinary;
           }))
      return;
    struct sums {
      std::int64_t events = 0;
      std::int64_t deliveries = 0;
    };
    std::unordered_map<std::string_view, sums> tenants;
    for (std::size_t i = 0; i < events.size(); ++i) {
      auto& of = tenants[events[i].tenant];
      ++of.events;
      of.deliveries += results[i].deliveries;
    }
    for (const auto& [tenant, of] : tenants)
      counters->costs.observe(std::string{tenant}, of.deliveries / of.events);
  }

  /// What the reader would have to read else.
  void hand_over(store::ingested got, std::vector<new_event> events,
                 fresh_batch& to) {
    to.made = std::move(got.made);
    to.distributed = got.distributed;
    // A replay begins after this commit, so one bound serves the whole batch.
    std::int64_t last_delivery = 0;
    for (const auto& one : to.made)
      last_delivery = std::max(last_delivery, one.row.id);
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < events.size(); ++i) {
      const auto& result = got.results[i];
      bytes += events[i].payload.size() + size_of_headers(events[i].headers);
      if (bytes <= most_bytes && result.deliveries > 0 && !events[i].deliver_at
          && result.what == ingest_result::status::accepted)
        to.events.push_back(
            content_of(std::move(events[i]), result, last_delivery));
    }
  }

  store::ingested write(const std::vector<new_event>& events,
                        std::int64_t max_work = 0) {
    const auto began = std::chrono::steady_clock::now();
    auto results = ingester->ingest_and_tell(events, max_work);
    counters->meters.ingest.commit.observe(std::chrono::steady_clock::now()
                                           - began);
    return results;
  }

  void record(const ingest_batch& calls, const std::vector<new_event>& events,
              time_point began) {
    auto& to = counters->meters;
    for (const auto& call : calls)
      to.store.wait.observe(began - call->since());
    to.ingest.batch.observe(events.size());
    for (const auto& one : events)
      to.ingest.payload.observe(one.payload.size());
  }

  static void answer(const ingest_batch& calls,
                     const std::vector<ingest_result>& results) {
    POSTRIDER_FAILPOINT("ingest.committed");
    auto from = results.begin();
    for (const auto& call : calls) {
      const auto to =
          std::next(from, static_cast<std::ptrdiff_t>(call->count()));
      call->finish(ingest_status::stored, {from, to});
      from = to;
    }
  }

  void one_by_one(const ingest_batch& calls,
                  const std::vector<new_event>& all) {
    auto from = all.begin();
    for (const auto& call : calls) {
      const auto to =
          std::next(from, static_cast<std::ptrdiff_t>(call->count()));
      try {
        answer({call}, write({from, to}).results);
      } catch (const store::error& fault) {
        watch.record(store_query::insert, fault);
        call->finish(fault.what_kind() == store::error::kind::transient
                         ? ingest_status::unavailable
                         : ingest_status::failed,
                     {});
      }
      from = to;
    }
  }

  std::int64_t work_until_timeout = 0; ///< on a very fast server
  counters_ptr counters;
  store_watch watch;
  std::unique_ptr<store::ingester> ingester;
};

ingest_store_actor::behavior_type
ingest_store(metered_pointer<ingest_store_actor, ingest_store_state> self,
             store_options options,
             std::shared_ptr<store::route_cache> routes) {
  auto& st = self->state;
  st.ingester =
      std::make_unique<store::ingester>(options.database, std::move(routes));
  st.work_until_timeout =
      options.database.statement_timeout / std::chrono::microseconds{8};
  st.counters = options.counters;
  st.watch = {ingest_store_state::name, options.log, options.counters};
  return {
      [&st](atom::ingest, const ingest_batch& calls) {
        return st.watch.run<fresh_ptr>(store_query::insert,
                                       [&] { return st.commit(calls); });
      },
  };
}

} // namespace

ingest_store_actor
spawn_ingest_store(caf::actor_system& system, store_options options,
                   std::shared_ptr<store::route_cache> routes) {
  return system.spawn<caf::detached>(ingest_store, std::move(options),
                                     std::move(routes));
}

} // namespace postrider::actors
