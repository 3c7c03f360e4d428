#include "node/node.hpp"

#include "actors/engine.hpp"
#include "actors/supervision/progress.hpp"
#include "api/api.hpp"
#include "config/size.hpp"
#include "net/http_server.hpp"
#include "node/engine_settings.hpp"
#include "node/history_check.hpp"
#include "node/log/log.hpp"
#include "node/metrics/exporter.hpp"
#include "node/node_config.hpp"
#include "node/notifications/notification_service.hpp"
#include "node/process/exit_code.hpp"
#include "node/public_listeners.hpp"
#include "node/readiness.hpp"
#include "node/reload/key_change.hpp"
#include "node/reload/reloader.hpp"
#include "node/resources/named_policies.hpp"
#include "node/resources/resource_sync.hpp"
#include "node/server_settings.hpp"
#include "node/source_options.hpp"
#include "node/throttle_reporter.hpp"
#include "node/tracing/span_exporter.hpp"
#include "node/vitals.hpp"

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <mutex>
#include <stdexcept>
#include <utility>

namespace postrider::app {

class node::impl {
public:
  impl(config::reading started, std::function<config::reading()> again,
       int log_file)
      : config_{named(started.whole)},
        can_reload_{again != nullptr},
        lines_{config_.log.level, config_.node.name, log_file},
        log_{lines_.sink()},
        spans_{config_.node.name, log_},
        engine_{engine_options(config_, log_, spans_.tracer())},
        ingest_{std::make_shared<ingest_pipeline>(
            std::bind_front(&impl::commit, this), queries(), spans_.tracer())},
        policies_{policies_in(started)},
        calls_{options_for(config_), ports()},
        listeners_{config_, calls_},
        admin_{admin_listener(config_), api::make_admin(ports())},
        exporter_{metric_sources()},
        vitals_{loops(), [this] { return engine_.actors(); }},
        resources_{started, log_,
                   [this] {
                     engine_.changed();
                     ingest_->types_changed();
                     calls_.sources_changed();
                   }},
        sources_{source_options(
            config_, ingest_, log_, engine_,
            [this] {
              const auto& state = engine_.state();
              return state.migrated
                     && !state.connections.status().yields_sources
                     && !resources_.readiness();
            })},
        notifications_{config_, log_,
                       [this] {
                         const auto& state = engine_.state();
                         return state.migrated && state.storage_up;
                       },
                       engine_.background_pool()},
        throttles_{engine_.shared_state()->throttled,
                   store::database{config_.storage.url}.pooled_in(
                       engine_.background_pool()),
                   std::bind_front(&impl::registered_id, this), log_},
        reloader_{std::move(started),
                  {std::move(again),
                   [this](const auto& wanted, const auto& changes) {
                     return prepare(wanted, changes);
                   },
                   log_, std::bind_front(&impl::reload_resources, this)}} {}

  ~impl() { stop(); }

  void start() {
    resources_.start();
    if (resources_.failed())
      return;
    begun_ = true;
    if (config_.admin.port == 0 || config_.api.listen.port == 0
        || listeners_.incoming_server()) {
      const auto own = as_bound(config_);
      engine_.apply(actors::engine::prepare(live_options(own), true));
      calls_.apply(options_for(own));
    }
    engine_.start();
    sources_.start();
    notifications_.start();
    throttles_.start();
    admin_.start();
    listeners_.start();
    const bool has_api = listeners_.api_server() != nullptr;
    const auto incoming = listeners_.incoming_port();
    log_(actors::level::info, "node",
         (has_api ? "api on port " + std::to_string(api_port())
                  : std::string{"no api"})
             + ", admin on port " + std::to_string(admin_.port()) + ", role "
             + config_.node.role
             + (incoming != 0
                    ? ", incoming webhooks on port " + std::to_string(incoming)
                    : "")
             + (has_api && !config_.api.tls_key.empty() ? ", TLS on" : ""));
  }

  void reload() {
    if (can_reload_)
      reloader_.reload([](const api::config_report&) {});
  }
  const reload_status& reloads() const { return reloader_.status(); }

  bool stop() {
    // Without a delay, a node that reports not ready must accept no event.
    if (reloader_.running().shutdown.delay.count() == 0)
      stopping_ = true;
    if (leaving_.exchange(true))
      return clean_;
    log_(actors::level::info, "node", "draining");
    if (begun_)
      serve_on(reloader_.running().shutdown.delay);
    stopping_ = true;
    notifications_.drain();
    sources_.stop();
    calls_.end_waits();
    clean_ = engine_.stop();
    listeners_.stop();
    notifications_.stop();
    throttles_.stop();
    spans_.stop();
    admin_.stop();
    log_(clean_ ? actors::level::info : actors::level::warn, "node",
         clean_ ? "stopped" : "stopped with work left in flight");
    return clean_;
  }

  void stop_now() {
    {
      const std::lock_guard lock{mutex_};
      hurried_ = true;
    }
    hurry_.notify_all();
    engine_.stop_now();
    spans_.stop_now();
  }

  bool moved() { return vitals_.moved(); }

  void share_counts() {
    ingest_->share_counts();
    calls_.record_rejections();
    resources_.follow_history(engine_.history().generation);
  }

  void tell_changes() {
    std::string missing;
    for (const auto& one : checks())
      if (!one.ok)
        missing += (missing.empty() ? "" : ", ") + one.name;
    if (missing.empty())
      started_ = true;
    if (missing == told_)
      return;
    told_ = missing;
    log_(actors::level::info, "node",
         missing.empty() ? "ready" : "not ready: " + missing);
  }

  std::string status() const {
    if (stopping_)
      return "stopping";
    const auto& state = engine_.state();
    if (!state.storage_outage().empty())
      return "waiting for the database";
    return std::to_string(state.partitions) + " partitions, "
           + std::to_string(state.in_window) + " deliveries buffered";
  }

  bool ready() const {
    const auto checks = this->checks();
    return std::all_of(checks.begin(), checks.end(),
                       [](const auto& one) { return one.ok; });
  }

  node_counters counters() const {
    const auto& from = engine_.state();
    return {from.accepted, from.attempts,  from.succeeded,
            from.retried,  from.failed,    from.fenced,
            from.late,     from.in_window, from.partitions};
  }

  std::uint16_t api_port() const { return listeners_.api_port(); }
  const net::http_server& admin() const { return admin_; }
  int fatal() const {
    if (resources_.failed())
      return exit_config;
    return engine_.gave_up().empty() ? 0 : 1;
  }

private:
  /// The resources were validated when they were loaded.
  static api::named_policies policies_in(const config::reading& read) {
    std::vector<config::fault> errors;
    return read_policies(read.resources, read.whole, errors);
  }

  api::api_options options_for(const config::config& settings) const {
    auto out = api_options(settings, meters_);
    out.policies = policies_;
    out.disk = disk_;
    return out;
  }

  void reload_resources(const config::reading& fresh, bool apply,
                        api::config_report& report) {
    resources_.reload(fresh, apply, report);
    if (apply && report.faults.empty())
      policies_ = policies_in(fresh);
  }

  /// Load balancers are to notice before anything is refused.
  void serve_on(std::chrono::milliseconds delay) {
    if (delay.count() == 0)
      return;
    log_(actors::level::info, "node",
         "marked not ready; shutting down in "
             + config::render_duration(delay));
    std::unique_lock lock{mutex_};
    hurry_.wait_for(lock, delay, [this] { return hurried_; });
  }

  /// With the ports that were taken in the place of 0: the guard keeps
  /// deliveries from them.
  config::config as_bound(config::config from) const {
    from.api.listen.port = api_port();
    from.admin.port = admin_.port();
    from.incoming.port = listeners_.incoming_port();
    return from;
  }

  /// All new parts, before any of them is in force.
  std::function<void()> prepare(const config::config& read,
                                const std::vector<config::change>& changes) {
    const auto wanted = as_bound(read);
    // The file of certificates may hold others under the same name.
    const bool connect_anew =
        !wanted.http.ca_file.empty()
        || std::any_of(changes.begin(), changes.end(), [](const auto& one) {
             return one.key.starts_with("http.")
                    || one.key.starts_with("guard.") || one.key == "grants";
           });
    judge_key_change(reloader_.running(), wanted);
    check_certificate_change(reloader_.running().api, wanted.api);
    auto part = actors::engine::prepare(live_options(wanted), connect_anew);
    return [this, wanted, listener = api_listener(wanted),
            part = std::move(part)] {
      engine_.apply(part);
      calls_.apply(options_for(wanted));
      sources_.apply(source_plan(wanted));
      notifications_.apply(wanted);
      listeners_.apply(listener);
      lines_.use_level(wanted.log.level);
    };
  }

  static config::config named(config::config from) {
    from.node.name = node_name(from);
    return from;
  }

  void commit(std::vector<new_event> events, ingest_callback done) {
    if (stopping_)
      return done({ingest_status::draining, {}});
    engine_.ingest(std::move(events), std::move(done));
  }

  /// Nothing while the database cannot be used.
  std::optional<uuid> registered_id() const {
    const auto& state = engine_.state();
    const auto history = engine_.history();
    if (!state.migrated || !state.storage_up || !history.current)
      return std::nullopt;
    return history.node;
  }

  query_fn queries() {
    return std::bind_front(&actors::engine::query, &engine_);
  }

  api::ports ports() {
    api::ports out;
    out.ingest = ingest_;
    out.query = queries();
    out.handler_threads = handler_threads(config_);
    out.note_throttled = [this](const auto& tenant, auto resource) {
      engine_.shared_state()->throttled.note(tenant, resource);
    };
    out.send_sample = [this](const api::sample_request& what, auto done) {
      return engine_.send_sample(what.to, what.event, what.row,
                                 std::move(done));
    };
    out.outcomes = engine_.outcomes();
    out.changed = [this] { engine_.changed(); };
    out.ready = [this] { return checks(); };
    out.alive = [this] { return vitals_.checks(); };
    out.started = [this] { return started(); };
    out.metrics = [this] { return exporter_.text(); };
    if (can_reload_)
      out.config = api::config_ports{
          [this] { return reloader_.state(); },
          [this](auto done) { reloader_.check(std::move(done)); },
          [this](auto done) { reloader_.reload(std::move(done)); }};
    return out;
  }

  std::vector<api::health_check> checks() const {
    auto out = readiness({engine_.state(), engine_.gave_up(), standing_still(),
                          config_.node.role, leaving_,
                          config_.storage.unsafe_settings == "refuse"});
    if (auto pending = resources_.readiness())
      out.push_back(*std::move(pending));
    add_history_check(out, engine_.history());
    return out;
  }

  std::string standing_still() const {
    auto stuck = engine_.stalled();
    if (!stuck.empty() || !listeners_.api_server())
      return stuck;
    const auto limit = stalled_after(config_.delivery);
    return actors::dead_loop(listeners_.loops(), {limit, limit, limit});
  }

  /// Once it was ready it has started, whatever came after.
  std::vector<api::health_check> started() const {
    if (!started_)
      started_ = ready();
    return {{"started", started_,
             started_ ? "" : "the node has not become ready yet"}};
  }

  std::vector<actors::named_loop> loops() const {
    std::vector<actors::named_loop> out;
    for (const auto* one : engine_.loops())
      out.push_back({"client", &one->loop});
    for (const auto& one : listeners_.loops())
      out.push_back(one);
    for (const auto* one : admin_.meters())
      out.push_back({"admin", one});
    return out;
  }

  /// A scrape never waits: it gets the last measurement, and starts the next.
  std::optional<store::disk_use> disk_for_metrics() {
    // A worker has no connection for queries.
    if (!listeners_.api_server() || !engine_.state().migrated)
      return std::nullopt;
    if (disk_->claim())
      engine_.query(
          {}, [disk = disk_](store::catalog& db) { disk->measure(db); },
          [](const store::error&) {});
    const auto facts = disk_->latest();
    if (!facts)
      return std::nullopt;
    return store::assess_disk(*facts,
                              retention_of(reloader_.running().retention));
  }

  metrics::sources metric_sources() {
    return {engine_,
            *meters_,
            listeners_.api_server(),
            listeners_.incoming_server(),
            admin_,
            lines_,
            spans_,
            reloader_.status(),
            [this] {
              return leaving_  ? metrics::node_state::draining
                     : ready() ? metrics::node_state::ready
                               : metrics::node_state::starting;
            },
            [this] {
              const auto now = reloader_.running();
              return metrics::limits{now.api.queue_limit,
                                     now.http.max_connections
                                         * engine_.loops().size(),
                                     now.delivery.window};
            },
            [this] { return sources_.readings(); },
            [this] { return disk_for_metrics(); }};
  }

  config::config config_; ///< it was started with
  bool can_reload_;
  log lines_;
  actors::log_sink log_;
  std::shared_ptr<api::api_meters> meters_ =
      std::make_shared<api::api_meters>();
  std::shared_ptr<store::disk_meter> disk_ =
      std::make_shared<store::disk_meter>();
  std::atomic<bool> leaving_{false};  ///< not ready any more
  std::atomic<bool> stopping_{false}; ///< refuses events
  bool begun_ = false;
  std::mutex mutex_;
  std::condition_variable hurry_;
  bool hurried_ = false;
  bool clean_ = true;
  span_exporter spans_;
  actors::engine engine_;
  std::shared_ptr<ingest_pipeline> ingest_;
  api::named_policies policies_;
  api::live_api calls_;
  public_listeners listeners_;
  net::http_server admin_;
  metrics::exporter exporter_;
  mutable std::atomic<bool> started_{false};
  vitals vitals_;
  std::string told_ = "nothing yet"; ///< what was missing when it was told last
  resource_sync resources_;
  actors::source_supervisor sources_;
  notification_service notifications_;
  throttle_reporter throttles_;
  reloader reloader_; ///< the last: it uses all of them
};

node::node(config::reading started, std::function<config::reading()> again,
           int log_file)
    : impl_{std::make_unique<impl>(std::move(started), std::move(again),
                                   log_file)} {}

node::node(config::config config, int log_file)
    : node{
        config::reading{std::move(config), {}, {}, {}, {}, {}}, {}, log_file} {}

node::~node() = default;

void node::start() {
  impl_->start();
}

std::uint16_t node::api_port() const {
  return impl_->api_port();
}

std::uint16_t node::admin_port() const {
  return impl_->admin().port();
}

node_counters node::counters() const {
  return impl_->counters();
}

void node::reload() {
  impl_->reload();
}

const reload_status& node::reloads() const {
  return impl_->reloads();
}

bool node::ready() const {
  return impl_->ready();
}

bool node::stop() {
  return impl_->stop();
}

void node::stop_now() {
  impl_->stop_now();
}

void node::tell_changes() {
  impl_->tell_changes();
}

void node::share_counts() {
  impl_->share_counts();
}

bool node::moved() {
  return impl_->moved();
}

std::string node::status() const {
  return impl_->status();
}

int node::fatal() const {
  return impl_->fatal();
}

} // namespace postrider::app
