#pragma once

#include "actors/protocol.hpp"
#include "actors/stores.hpp"

#include <caf/fwd.hpp>

#include <cstdint>
#include <functional>

namespace postrider::actors {

/// Does the operations that are under way, a step at a time and each at its
/// rate, on a connection and a thread of its own.
using replay_store_actor = caf::typed_actor<
    // There may be a new one.
    caf::reacts_to<atom::wake>,
    // Internal: the next step, with its generation.
    caf::reacts_to<atom::tick, std::uint64_t>>;

/// Starts it. `made` is called when deliveries were made, from its thread.
replay_store_actor spawn_replay_store(caf::actor_system& system,
                                      store_options options,
                                      std::function<void()> made);

} // namespace postrider::actors
