#include "actors/query/question_inbox.hpp"
#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"
#include "store/catalog/catalog.hpp"

#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <chrono>
#include <exception>

namespace postrider::actors {

namespace {

struct query_store_state {
  static constexpr const char* name = "query_store";

  explicit query_store_state(
      metered_pointer<query_store_actor, query_store_state> owner)
      : self{owner} {}

  void next() {
    const query_store_actor here = self;
    const auto taken = inbox->take(here);
    if (!taken)
      return;
    const auto began = std::chrono::steady_clock::now();
    run(*taken->what);
    inbox->done(here, *taken, std::chrono::steady_clock::now() - began);
    self->send(self, atom::query_v);
  }

  void run(query_call& call) {
    try {
      options.counters->meters.store.wait.observe(
          std::chrono::steady_clock::now() - call.since());
      watch.timed(store_query::read, [&] { call.run(*catalog); });
    } catch (const store::error& fault) {
      call.fail(fault);
    } catch (const std::exception& fault) {
      options.log(level::error, name, fault.what());
      call.fail({store::error::kind::defect, fault.what()});
    }
  }

  metered_pointer<query_store_actor, query_store_state> self;
  std::shared_ptr<question_inbox> inbox;
  store_options options;
  store_watch watch;
  std::unique_ptr<store::catalog> catalog;
};

query_store_actor::behavior_type
query_store(metered_pointer<query_store_actor, query_store_state> self,
            store_options options, std::shared_ptr<question_inbox> inbox) {
  auto& st = self->state;
  st.inbox = std::move(inbox);
  st.catalog = std::make_unique<store::catalog>(options.database);
  st.catalog->use_secret_keys(options.keys);
  st.watch = {query_store_state::name, options.log, options.counters};
  st.options = std::move(options);
  return {
      [&st](atom::query) { st.next(); },
  };
}

} // namespace

query_store_actor spawn_query_store(caf::actor_system& system,
                                    store_options options,
                                    std::shared_ptr<question_inbox> inbox) {
  return system.spawn<caf::detached>(query_store, std::move(options),
                                     std::move(inbox));
}

} // namespace postrider::actors
