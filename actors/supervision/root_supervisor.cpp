#include "actors/supervision/root_supervisor.hpp"

#include "actors/connections/connection_report.hpp"
#include "actors/connections/prober.hpp"
#include "actors/keeper.hpp"
#include "actors/maintenance/replay_store.hpp"
#include "actors/maintenance/sampler.hpp"
#include "actors/maintenance/schedule_store.hpp"
#include "actors/reader/listener.hpp"
#include "actors/settle/tally_store.hpp"
#include "actors/supervision/ending.hpp"
#include "actors/supervision/metered.hpp"
#include "actors/workers/http_worker.hpp"
#include "core/supervision/restarts.hpp"
#include "store/connection_pool.hpp"
#include "store/ingest/route_cache.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <caf/typed_response_promise.hpp>

#include <algorithm>
#include <optional>
#include <utility>

namespace postrider::actors {

namespace {

using namespace std::chrono;

struct root_state;
using root_ptr = metered_pointer<root_supervisor_actor, root_state>;

struct root_state {
  static constexpr const char* name = "root_supervisor";

  /// What fails together.
  enum class part {
    service,  ///< producers and the API's questions
    delivery, ///< from the lease to the request
    outcomes, ///< what writes them
  };
  struct child {
    caf::strong_actor_ptr who;
    part of;
  };

  explicit root_state(root_ptr owner) : self{owner} {}
  ~root_state() {
    options.ingester.inbox->close();
    options.questions->close();
    if (bell)
      bell->interrupt();
    for (const auto& one : children)
      end_actor(one.who);
  }
  root_state(const root_state&) = delete;
  root_state& operator=(const root_state&) = delete;

  // -- starting --------------------------------------------------------------

  /// First the database, then everything that needs it.
  void start() {
    if (stopping)
      return;
    if (node) {
      spawn_outcomes();
      spawn_services();
      return;
    }
    if (!janitor)
      janitor = watch(spawn_janitor(self->system(), background()));
    self->request(*janitor, seconds{60}, atom::start_v)
        .then([this](bool) { spawn_all(); },
              [this](const caf::error& fault) { wait_for_storage(fault); });
  }

  void wait_for_storage(const caf::error& fault) {
    if (is_broken(fault) && !options.awaits_schema) {
      options.give_up(text_of(fault));
      return;
    }
    // The same words are said once, not with every try.
    if (auto why = text_of(fault); why != last_said) {
      options.store.log(level::warn, name,
                        (is_outage(fault)
                             ? "waiting for the database: "
                             : "a startup check failed, retrying: ")
                            + why);
      last_said = std::move(why);
    }
    self->delayed_send(self, pause, atom::start_v);
    pause = std::min(pause * 2, milliseconds{2'000});
  }

  void spawn_all() {
    if (stopping || node)
      return;
    options.store.log(level::info, name, "the database is ready");
    last_said.clear();
    pause = milliseconds{100};
    auto& system = self->system();
    const auto& store = options.store;
    const auto health = watch(spawn_health_store(
        system, store.pooled_in(health_pool),
        options.node.takes_leases ? options.node.partition.tenants : nullptr));
    auto reading = options.reader;
    reading.own_thread = true;
    reading.health = health;
    reading.flights = options.node.partition.flights;
    if (store.database.history)
      reading.history = store::history_watch::of(store.database);
    reader = watch(spawn_reader(system, std::move(reading),
                                watch(spawn_read_store(system, store))));
    outcomes().read_by(*reader);
    spawn_outcomes();
    std::vector<http_worker_actor> workers;
    for (const auto& senders : options.senders)
      workers.push_back(watch(spawn_http_worker(system, senders)));
    auto leasing = options.node;
    leasing.partition.payloads = watch(spawn_payload_store(system, store));
    node = watch(spawn_node_supervisor(system, std::move(leasing),
                                       watch(spawn_lease_store(system, store)),
                                       *reader, health, std::move(workers)));
    spawn_services();
    // Last, so that the node is not ready before it can accept requests.
    options.store.counters->migrated = true;
  }

  store_options background() const {
    return options.store.pooled_in(options.background_pool);
  }

  outcome_box& outcomes() { return *options.node.partition.outcomes; }

  void spawn_outcomes() {
    if (settler)
      return;
    auto how = options.settler;
    how.box = options.node.partition.outcomes;
    settler = watch(
        spawn_settler(self->system(), std::move(how),
                      watch(spawn_settle_store(self->system(), options.store),
                            part::outcomes)),
        part::outcomes);
  }

  void spawn_services() {
    options.ingester.inbox->read_by(*reader);
    if (ingester)
      return;
    auto& system = self->system();
    const auto& store = options.store;
    std::vector<ingest_store_actor> stores;
    auto ingest = store.pooled_in(store::connection_pool::make(1));
    ingest.database.statement_timeout = options.ingester.patience;
    spawn_bell();
    const auto routes = std::make_shared<store::route_cache>();
    const auto spawn_store = [&] {
      return watch(spawn_ingest_store(system, ingest, routes), part::service);
    };
    for (std::size_t i = 0; i < options.ingest_connections; ++i)
      stores.push_back(spawn_store());
    auto how = options.ingester;
    how.own_thread = true;
    if (!stores.empty())
      how.reserve = spawn_store();
    ingester = watch(spawn_ingester(system, std::move(how), std::move(stores)),
                     part::service);
    std::vector<query_store_actor> queries;
    const auto catalog = store.pooled_in(store::connection_pool::make(1));
    for (std::size_t i = 0;
         i < question_inbox::stores_for(options.query_connections); ++i)
      queries.push_back(
          watch(spawn_query_store(system, catalog, options.questions),
                part::service));
    options.questions->open(std::move(queries), options.query_connections);
    watch(spawn_prober(system, store, options.give_up), part::service);
    watch(spawn_sampler(system, store.pooled_in(health_pool),
                        options.sample_every),
          part::service);
    tallies =
        watch(spawn_tally_store(system, background(), options.settler.tallies),
              part::service);
    const root_supervisor_actor here = self;
    const auto wake_readers = [here, ring = options.ingester.ring] {
      caf::anon_send(here, atom::wake_v);
      ring();
    };
    replays = watch(spawn_replay_store(system, background(), wake_readers),
                    part::service);
    watch(spawn_schedule_store(system, background(), wake_readers),
          part::service);
  }

  void spawn_bell() {
    if (!options.notify)
      return;
    const auto report =
        std::make_shared<connection_report>("listener", options.store.counters);
    bell = std::make_shared<store::listener>(
        options.store.database, [report](const store::error* failure) {
          if (failure != nullptr)
            report->failed(*failure);
          else
            report->succeeded();
        });
    watch(spawn_listener(self->system(), options.store, bell, self),
          part::service);
    options.ingester.ring = [bell = bell, known = options.store.counters] {
      if (known->others > 0)
        bell->ring();
    };
  }

  template <class Handle>
  Handle watch(Handle one, part of = part::delivery) {
    self->monitor(one);
    children.push_back({caf::actor_cast<caf::strong_actor_ptr>(one), of});
    return one;
  }

  // -- failing ---------------------------------------------------------------

  void down(const caf::down_msg& what) {
    const auto place =
        std::find_if(children.begin(), children.end(),
                     [&](const auto& one) { return one.who == what.source; });
    if (place == children.end())
      return;
    const auto of = place->of;
    children.erase(place);
    ++options.node.partition.counters->restarts;
    options.store.log(level::error, name,
                      "an actor failed (" + caf::to_string(what.reason)
                          + "); restarting it");
    const auto wait = failures.failed(self->clock().now());
    if (!wait) {
      end_all();
      options.give_up("actors exceeded the restart limit");
      return;
    }
    end_part(of);
    self->delayed_send(self, *wait, atom::start_v);
  }

  /// What is in flight and what is not written yet stay where their successors
  /// find them: neither is sent again because an actor has failed (G6).
  void end_part(part of) {
    if (of == part::service) {
      ingester.reset();
      options.ingester.inbox->close();
      if (bell)
        bell->interrupt();
      options.questions->close();
      replays.reset();
      tallies.reset();
    } else if (of == part::outcomes) {
      settler.reset();
    } else {
      node.reset();
      reader.reset();
      janitor.reset();
    }
    std::erase_if(children, [&](const child& one) {
      if (one.of != of)
        return false;
      end(one);
      return true;
    });
  }

  void end_all() {
    for (const auto of : {part::service, part::delivery, part::outcomes})
      end_part(of);
  }

  void end(const child& one) {
    if (!one.who)
      return;
    self->demonitor(one.who->address());
    end_actor(one.who);
  }

  // -- forwarding ------------------------------------------------------------

  /// For those that run and for those that will be started.
  void apply(const live_options_ptr& fresh) {
    apply_live(*fresh, options);
    const auto tell = [&](const auto& whom) {
      if (whom)
        self->send(*whom, atom::apply_v, fresh);
    };
    tell(janitor);
    tell(tallies);
    tell(reader);
    tell(settler);
    tell(ingester);
    tell(node);
  }

  // -- stopping --------------------------------------------------------------

  /// All callers wait for the same shutdown.
  caf::result<bool> stop() {
    if (stopped_cleanly)
      return *stopped_cleanly;
    auto promise = self->make_response_promise<bool>();
    stop_requests.push_back(promise);
    begin_stop();
    return promise;
  }

  /// Another root serves from now on. This one lets its requests finish, and
  /// releases each partition once their outcomes are recorded.
  void retire() {
    end_part(part::service);
    retiring = true;
    begin_stop();
  }

  void begin_stop() {
    if (std::exchange(stopping, true))
      return;
    if (!node)
      return flush();
    self->request(*node, options.node.stop_within + seconds{15}, atom::stop_v)
        .then(
            [this](bool clean) {
              // Unclean: time is up, and what could be written has been.
              if (clean)
                return flush();
              finish_stop(false);
            },
            [this](const caf::error&) { finish_stop(false); });
  }

  void flush() {
    if (!settler)
      return finish_stop(true);
    self->request(*settler, seconds{10}, atom::flush_v)
        .then([this](bool) { flush_statistics(); },
              [this](const caf::error&) { finish_stop(false); });
  }

  /// Best effort: losing statistics does not make a shutdown unclean.
  void flush_statistics() {
    if (!tallies)
      return finish_stop(true);
    self->request(*tallies, seconds{5}, atom::flush_v)
        .then([this](bool) { finish_stop(true); },
              [this](const caf::error&) { finish_stop(true); });
  }

  /// An actor that quits leaves its promises unanswered, so they come first.
  void finish_stop(bool clean) {
    end_all();
    stopped_cleanly = clean;
    for (auto& one : std::exchange(stop_requests, {}))
      one.deliver(clean);
    if (retiring)
      self->quit();
  }

  root_ptr self;
  root_options options;
  /// For the health store and the sampler.
  std::shared_ptr<store::connection_pool> health_pool =
      store::connection_pool::make(1, milliseconds{100});
  std::vector<child> children;
  std::optional<janitor_actor> janitor;
  std::optional<reader_actor> reader;
  std::optional<settler_actor> settler;
  std::optional<ingester_actor> ingester;
  std::optional<node_supervisor_actor> node;
  std::shared_ptr<store::listener> bell;
  std::optional<replay_store_actor> replays;
  std::optional<tally_store_actor> tallies;
  restarts failures;
  milliseconds pause{100};
  std::string last_said;
  bool stopping = false;
  bool retiring = false;
  std::vector<caf::typed_response_promise<bool>> stop_requests;
  std::optional<bool> stopped_cleanly;
};

root_supervisor_actor::behavior_type root_supervisor(root_ptr self,
                                                     root_options options) {
  auto& st = self->state;
  st.options = std::move(options);
  self->set_down_handler([&st](caf::down_msg& what) { st.down(what); });
  self->send(self, atom::start_v);
  return {
      [&st](atom::stop) { return st.stop(); },
      [&st](atom::leave) { st.retire(); },
      [&st](atom::wake) {
        if (st.reader)
          st.self->send(*st.reader, atom::wake_v);
      },
      [&st](atom::changed) {
        if (st.reader)
          st.self->send(*st.reader, atom::changed_v);
        if (st.replays)
          st.self->send(*st.replays, atom::wake_v);
      },
      [&st](atom::apply, const live_options_ptr& fresh) { st.apply(fresh); },
      [&st](atom::start) { st.start(); },
  };
}

} // namespace

root_supervisor_actor spawn_root_supervisor(caf::actor_system& system,
                                            root_options options) {
  auto give_up = options.give_up;
  auto out = system.spawn(root_supervisor, std::move(options));
  // Nobody starts this one again.
  caf::actor_cast<caf::strong_actor_ptr>(out)->get()->attach_functor(
      [give_up](const caf::error& why) {
        if (why == caf::exit_reason::unhandled_exception
            || why == caf::sec::runtime_error)
          give_up("the root supervisor failed");
      });
  return out;
}

} // namespace postrider::actors
