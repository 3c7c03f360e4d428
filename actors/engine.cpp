#include "actors/engine.hpp"

#include "actors/maintenance/cleaner.hpp"
#include "actors/maintenance/day_jobs.hpp"
#include "actors/maintenance/purger.hpp"
#include "actors/supervision/generations.hpp"
#include "actors/supervision/metered.hpp"
#include "actors/supervision/progress.hpp"
#include "actors/supervision/root_supervisor.hpp"
#include "core/limits/seats.hpp"
#include "core/limits/tenant_workers.hpp"
#include "net/client/settings.hpp"
#include "store/catalog/query_queue_full.hpp"
#include "targets/target.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <atomic>
#include <condition_variable>
#include <exception>
#include <mutex>
#include <optional>
#include <random>
#include <stop_token>
#include <thread>
#include <utility>

namespace postrider::actors {

namespace {

struct system_config : metered_config {
  explicit system_config(std::size_t threads) {
    // Work sharing wakes idle workers at once; stealing polls (CAF.md 4).
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", threads);
  }
};

constexpr std::size_t most_samples = 16;

surroundings real_world() {
  return {[] {
            return std::chrono::floor<std::chrono::seconds>(
                std::chrono::system_clock::now());
          },
          [] {
            thread_local std::mt19937_64 source{std::random_device{}()};
            return std::uniform_real_distribution<>{0.0, 1.0}(source);
          }};
}

} // namespace

class engine::impl {
public:
  impl(engine_options options, counters_ptr counters)
      : options_{std::move(options)},
        counters_{std::move(counters)},
        live_{std::make_shared<const live_options>(options_.live)},
        ingest_limit_{live_->ingest_queue},
        query_limit_{live_->query_queue} {
    // Shared, so that any loop can resume a TLS session.
    const auto http = std::make_shared<const net::client::settings>(
        options_.live.http, workers_);
    for (std::size_t i = 0; i < std::max<std::size_t>(1, options_.loops); ++i)
      senders_.push_back(std::make_shared<targets::dispatcher>(
          std::make_shared<net::http_client>(http)));
    use_keys(options_.live);
  }

  ~impl() { stop(); }

  void start() {
    system_.emplace(config_);
    roots_.start(*system_);
  }

  void ingest(std::vector<new_event> events, ingest_callback done) {
    const auto many = events.size();
    if (stopping_)
      return done({ingest_status::draining, {}});
    counters_->ingest_queue += many;
    auto answer = [counters = counters_, many, done = std::move(done)](
                      ingest_status how, std::vector<ingest_result> results) {
      counters->ingest_queue -= many;
      for (const auto& one : results)
        if (one.what == ingest_result::status::accepted)
          ++counters->accepted;
      done({how, std::move(results)});
    };
    roots_.current()->inbox->put(
        std::make_shared<ingest_call>(std::move(events), std::move(answer)),
        ingest_limit_);
  }

  void query(asker of, std::function<void(store::catalog&)> job,
             std::function<void(const store::error&)> failed) {
    const std::size_t limit = query_limit_;
    const auto queued = queries_.fetch_add(1);
    if (queued >= limit) {
      --queries_;
      return failed(store::query_queue_full{
          "too many requests are waiting for the database "
          "(storage.query_queue); retry later"});
    }
    auto call = std::shared_ptr<query_call>(
        new query_call{std::move(of), std::move(job), std::move(failed)},
        [this](query_call* done) {
          --queries_;
          delete done;
        });
    // No more than is still free, so that several tenants cannot fill it.
    const auto share = std::clamp<std::size_t>(limit / 4, 1, limit - queued);
    const auto tenant = call->of().tenant;
    if (roots_.current()->questions->put(std::move(call), share)
        && tenant != unknown_portal_tokens)
      counters_->throttled.note(tenant, shared_resource::api_queries);
  }

  void apply(const prepared& fresh) {
    {
      const std::lock_guard lock{mutex_};
      live_ = fresh.options;
    }
    use_keys(*fresh.options);
    ingest_limit_ = fresh.options->ingest_queue;
    query_limit_ = fresh.options->query_queue;
    if (fresh.http)
      for (const auto& each : senders_)
        each->loop()->apply(fresh.http);
    if (const auto to = roots_.root())
      caf::anon_send(*to, atom::apply_v, fresh.options);
  }

  bool send_sample(const endpoint_ptr& to, const event_ptr& event,
                   const delivery& row,
                   std::function<void(const attempt_result&)> done) {
    if (!samples_->take(to->tenant))
      return false;
    const auto options = live();
    auto test = targets::target_of(*to).encode(
        {*to, row, real_world().wall_clock()}, *event, options->wire);
    test.headers.add(options->wire.header_prefix, "Test", "true");
    const auto or_usual = [](auto own, auto usual) {
      return own.count() > 0 ? own : usual;
    };
    targets::attempt_job job{
        std::move(test), to,
        or_usual(to->connect_timeout, options->connect_timeout),
        or_usual(to->timeout, options->timeout)};
    job.done = [under_way = samples_, tenant = to->tenant,
                done = std::move(done)](const attempt_result& result) {
      under_way->leave(tenant);
      done(result);
    };
    senders_[static_cast<std::size_t>(row.id) % senders_.size()]->send(
        {std::move(job)});
    return true;
  }

  void changed() {
    if (const auto to = roots_.root())
      caf::anon_send(*to, atom::changed_v);
  }

  void apply_retention(const std::function<bool()>& go_on) {
    auto options = root_settings().store;
    // So that only the pauses within a round are short.
    options.retention.every = std::chrono::hours{1};
    cleaner past{options};
    purger rows{options};
    auto jobs = day_jobs(options);
    // One job's failure must not keep the others from running.
    std::exception_ptr failure;
    const auto attempt = [&](const auto& job) {
      try {
        job();
      } catch (const store::error&) {
        failure = std::current_exception();
      }
    };
    constexpr std::chrono::seconds short_pause{1};
    // None waits for the pauses that it asks for.
    bool days_left = true;
    bool rows_left = true;
    while ((days_left || rows_left || !jobs.empty()) && go_on()) {
      if (std::exchange(days_left, false))
        attempt([&] { days_left = past.step() < short_pause; });
      if (rows_left)
        attempt([&] { rows.step(past.link()); });
      rows_left = rows.next_step()
                  < std::chrono::steady_clock::now() + 10 * short_pause;
      for (auto job = jobs.begin(); job != jobs.end();) {
        bool more = false;
        attempt([&] { more = job->step(past.link()) < short_pause; });
        job = more ? job + 1 : jobs.erase(job);
      }
    }
    if (failure)
      std::rethrow_exception(failure);
  }

  bool stop() {
    if (!system_ || stopping_.exchange(true))
      return clean_;
    const auto within = live()->stop_within;
    {
      // What is still in flight at the end of the time is cut off before its
      // lease is given back, so that no other node sends it at the same time.
      const std::jthread patience{[this, within](std::stop_token done) {
        std::mutex sleeping;
        std::unique_lock lock{sleeping};
        std::condition_variable_any waker;
        waker.wait_for(lock, done, within, [] { return false; });
        if (done.stop_requested())
          return;
        cut_off_ = true;
        stop_now();
      }};
      clean_ = roots_.stop(within + std::chrono::seconds{30});
    }
    clean_ = clean_ && !cut_off_;
    stop_now();
    workers_->stop();
    system_.reset();
    return clean_;
  }

  void stop_now() {
    for (const auto& each : senders_)
      each->stop();
  }

  net::http_client_gauges connections() const {
    net::http_client_gauges sum;
    for (const auto& each : senders_) {
      const auto one = each->loop()->gauges();
      sum.active += one.active;
      sum.idle += one.idle;
    }
    return sum;
  }

  std::vector<const net::http_client_meters*> loops() const {
    std::vector<const net::http_client_meters*> out;
    for (const auto& each : senders_)
      out.push_back(&each->loop()->meters());
    return out;
  }

  std::vector<actor_reading> actors() const { return config_.board->read(); }

  std::string stalled() const {
    const patience limits{options_.stalled_after, options_.stalled_after,
                          std::chrono::seconds{180}};
    std::vector<named_loop> all;
    for (const auto* one : loops())
      all.push_back({"client", &one->loop});
    auto dead = dead_loop(all, limits);
    return dead.empty() ? stuck_actor(actors(), limits) : dead;
  }

  history_status history() const { return roots_.status(); }

  std::string gave_up() const {
    const std::lock_guard lock{mutex_};
    return gave_up_;
  }

  const std::shared_ptr<outcome_watch> outcomes =
      std::make_shared<outcome_watch>();
  const std::shared_ptr<store::connection_pool> background_pool =
      store::connection_pool::make(1, std::chrono::milliseconds{250});

private:
  /// Those before stay where these are none.
  void use_keys(const live_options& from) {
    if (auto box = secret_box::make(from.secret_key))
      keys_->use(*std::move(box));
  }

  live_options_ptr live() const {
    const std::lock_guard lock{mutex_};
    return live_;
  }

  root_options root_settings() {
    root_options out;
    store::database database{options_.database_url};
    database.statement_timeout = options_.statement_timeout;
    database.lock_timeout =
        std::min(database.lock_timeout, options_.statement_timeout);
    database.stateless = true;
    out.store = {
        std::move(database), keys_,        uuid{},    options_.node_name,
        options_.lease,      options_.log, counters_, options_.version,
        options_.role};
    out.store.pack_successes = options_.pack_successes;
    out.store.fast_takeover = out.node.fast_takeover = options_.fast_takeover;
    out.background_pool = background_pool;
    out.reader.log = options_.log;
    out.reader.seed = std::random_device{}();
    out.reader.counters = counters_;
    out.settler.log = options_.log;
    out.settler.counters = counters_;
    out.settler.watch = outcomes;
    out.ingester.patience = options_.ingest_timeout;
    out.ingester.log = options_.log;
    out.ingester.counters = counters_;
    out.node.lease_time = options_.lease;
    out.node.heartbeat = options_.heartbeat;
    out.node.takes_leases = options_.takes_leases;
    out.node.shares_limits = options_.shares_limits && options_.takes_leases;
    out.node.stalled = [this] { return stalled(); };
    out.node.partition.tenants->use_budget(options_.budget);
    out.node.partition.around = real_world();
    out.node.partition.log = options_.log;
    out.node.partition.tracer = options_.tracer;
    out.node.partition.counters = counters_;
    out.node.partition.workers = workers_;
    out.ingest_connections = options_.ingest_connections;
    out.query_connections = options_.query_connections;
    out.notify = options_.notify;
    out.senders = senders_;
    apply_live(*live(), out);
    out.give_up = [this](std::string why) {
      options_.log(level::error, "engine", "fatal error: " + why);
      const std::lock_guard lock{mutex_};
      gave_up_ = std::move(why);
    };
    return out;
  }

  engine_options options_;
  counters_ptr counters_;
  /// A tenant alone gets as many threads for slow work as there are loops.
  std::shared_ptr<tenant_workers> workers_ = std::make_shared<tenant_workers>(
      std::max<std::size_t>(1, options_.loops),
      std::shared_ptr<throttle_board>{counters_, &counters_->throttled});
  std::vector<targets::dispatcher_ptr> senders_;
  system_config config_{options_.actor_threads};
  std::optional<caf::actor_system> system_;
  generations roots_{[this] { return root_settings(); },
                     [this] { return live(); }};
  std::atomic<std::size_t> queries_{0};
  std::shared_ptr<seats> samples_ =
      std::make_shared<seats>(most_samples, most_samples / 4);
  std::atomic<bool> stopping_{false};
  std::atomic<bool> cut_off_{false};
  bool clean_ = true;
  mutable std::mutex mutex_; ///< of what is live, and why it ended
  live_options_ptr live_;
  std::shared_ptr<secret_keys> keys_ = std::make_shared<secret_keys>();
  std::atomic<std::size_t> ingest_limit_;
  std::atomic<std::size_t> query_limit_;
  std::string gave_up_;
};

engine::engine(engine_options options)
    : counters_{std::make_shared<counters>()},
      impl_{std::make_unique<impl>(std::move(options), counters_)} {}

engine::~engine() = default;

void engine::start() {
  impl_->start();
}

void engine::ingest(std::vector<new_event> events, ingest_callback done) {
  impl_->ingest(std::move(events), std::move(done));
}

void engine::query(asker of, std::function<void(store::catalog&)> job,
                   std::function<void(const store::error&)> failed) {
  impl_->query(std::move(of), std::move(job), std::move(failed));
}

engine::prepared engine::prepare(live_options options, bool connect_anew) {
  auto http = connect_anew ? net::make_settings(options.http) : nullptr;
  return {std::make_shared<const live_options>(std::move(options)),
          std::move(http)};
}

void engine::apply(const prepared& fresh) {
  impl_->apply(fresh);
}

bool engine::send_sample(const endpoint_ptr& to, const event_ptr& event,
                         const delivery& row,
                         std::function<void(const attempt_result&)> done) {
  return impl_->send_sample(to, event, row, std::move(done));
}

std::shared_ptr<outcome_watch> engine::outcomes() const {
  return impl_->outcomes;
}

std::shared_ptr<store::connection_pool> engine::background_pool() const {
  return impl_->background_pool;
}

void engine::changed() {
  impl_->changed();
}

net::http_client_gauges engine::connections() const {
  return impl_->connections();
}

std::vector<const net::http_client_meters*> engine::loops() const {
  return impl_->loops();
}

std::vector<actor_reading> engine::actors() const {
  return impl_->actors();
}

std::string engine::stalled() const {
  return impl_->stalled();
}

history_status engine::history() const {
  return impl_->history();
}

std::string engine::gave_up() const {
  return impl_->gave_up();
}

void engine::apply_retention(const std::function<bool()>& go_on) {
  impl_->apply_retention(go_on);
}

bool engine::stop() {
  return impl_->stop();
}

void engine::stop_now() {
  impl_->stop_now();
}

} // namespace postrider::actors
