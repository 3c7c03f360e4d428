#include "actors/store_watch.hpp"
#include "actors/stores.hpp"
#include "actors/supervision/metered.hpp"
#include "store/queue/payload_reader.hpp"

#include <caf/actor_system.hpp>

namespace postrider::actors {

namespace {

struct payload_store_state {
  static constexpr const char* name = "payload_store";

  explicit payload_store_state(
      metered_pointer<payload_store_actor, payload_store_state>) {}

  encoded_event encode(const encode_query& query) {
    const auto event = reader->with_payload(*query.event);
    if (!event)
      return event_ptr{};
    if (event->erased)
      return std::make_shared<const event_content>(*event);
    try {
      return query.encode(*event);
    } catch (...) {
      return std::current_exception();
    }
  }

  store_watch watch;
  std::unique_ptr<store::payload_reader> reader;
};

payload_store_actor::behavior_type
payload_store(metered_pointer<payload_store_actor, payload_store_state> self,
              const store_options& options) {
  auto& st = self->state;
  st.reader = std::make_unique<store::payload_reader>(options.database);
  st.watch = {payload_store_state::name, options.log, options.counters};
  return {
      [&st](atom::content,
            const encode_query& query) -> caf::result<encoded_event> {
        if (query.awaited.expired())
          return caf::make_error(caf::sec::request_timeout);
        return st.watch.run<encoded_event>(store_query::content,
                                           [&] { return st.encode(query); });
      },
  };
}

} // namespace

payload_store_actor spawn_payload_store(caf::actor_system& system,
                                        store_options options) {
  return system.spawn<caf::detached>(payload_store, std::move(options));
}

} // namespace postrider::actors
