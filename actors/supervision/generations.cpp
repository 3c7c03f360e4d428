#include "actors/supervision/generations.hpp"

#include "actors/supervision/ending.hpp"
#include "core/crypto/signature.hpp"

#include <caf/actor_cast.hpp>
#include <caf/actor_system.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>

#include <algorithm>
#include <array>
#include <utility>

namespace postrider::actors {

namespace {

// Longer than any request timeout: no one is waiting for the process to exit.
constexpr std::chrono::seconds retirement_timeout{75};

uuid new_node_id() {
  const auto random = random_bytes(10);
  std::array<std::uint8_t, 10> bits{};
  std::ranges::copy(random, bits.begin());
  return make_uuid_v7(std::chrono::floor<std::chrono::milliseconds>(
                          std::chrono::system_clock::now()),
                      bits);
}

} // namespace

generations::generations(std::function<root_options()> settings,
                         std::function<live_options_ptr()> live)
    : settings_{std::move(settings)},
      live_{std::move(live)},
      witness_{new_node_id()} {}

void generations::start(caf::actor_system& system) {
  const std::lock_guard lock{mutex_};
  system_ = &system;
  spawn();
}

/// The caller holds `mutex_`.
void generations::spawn() {
  const auto fresh = std::make_shared<const entrance>();
  auto options = settings_();
  options.ingester.inbox = fresh->inbox;
  options.questions = fresh->questions;
  options.awaits_schema = root_.has_value();
  options.store.node = new_node_id();
  options.store.database.history = std::make_shared<store::history_watch>(
      store::history_watch::options{
          witness_, options.store.node, options.store.lease_time,
          [this] { replace(); },
          [this](const store::history& change) { report(change); }},
      store::history_watch::of(store_.database));
  store_ = options.store;
  root_ = spawn_root_supervisor(*system_, std::move(options));
  entrance_ = fresh;
}

void generations::replace() {
  const std::lock_guard lock{mutex_};
  if (system_ == nullptr || !root_)
    return;
  store_.log(
      level::warn, "history",
      "the database was promoted or restored; dropping all cached state");
  store_.counters->migrated = false;
  auto patient = std::make_shared<live_options>(*live_());
  patient->stop_within = retirement_timeout;
  caf::anon_send(*root_, atom::apply_v, live_options_ptr{std::move(patient)});
  caf::anon_send(*root_, atom::leave_v);

  std::erase_if(retiring_,
                [](const auto& one) { return one.has_quit->load(); });
  const auto has_quit = std::make_shared<std::atomic<bool>>(false);
  caf::actor_cast<caf::strong_actor_ptr>(*root_)->get()->attach_functor(
      [has_quit] { *has_quit = true; });
  retiring_.push_back({*root_, has_quit});
  spawn();
}

void generations::report(const store::history& change) {
  const std::lock_guard lock{mutex_};
  const bool intact = change.outcome == "intact";
  ++(intact ? intact_ : lossy_);
  store_.log(intact ? level::info : level::warn, "history",
             store::describe(change));
}

bool generations::stop(std::chrono::milliseconds timeout) {
  std::unique_lock lock{mutex_};
  auto* system = std::exchange(system_, nullptr);
  const auto last = std::exchange(root_, std::nullopt);
  const auto earlier = std::exchange(retiring_, {});
  lock.unlock();
  if (system == nullptr || !last)
    return true;
  caf::scoped_actor self{*system};
  bool clean = false;
  self->request(*last, timeout, atom::stop_v)
      .receive([&](bool done) { clean = done; }, [](const caf::error&) {});
  end_actor(*last);
  // An error means that it has quit by itself.
  for (const auto& one : earlier) {
    self->request(one.actor, timeout, atom::stop_v)
        .receive([&](bool done) { clean = clean && done; },
                 [](const caf::error&) {});
    end_actor(one.actor);
  }
  return clean;
}

std::optional<root_supervisor_actor> generations::root() const {
  const std::lock_guard lock{mutex_};
  return root_;
}

history_status generations::status() const {
  const std::lock_guard lock{mutex_};
  const auto& database = store_.database;
  const auto watch = store::history_watch::of(database);
  if (!watch)
    return {};
  return {watch->generation(),
          watch->current(),
          database.known->refusal(),
          intact_,
          lossy_,
          store_.node};
}

} // namespace postrider::actors
