#pragma once

#include "actors/protocol.hpp"
#include "targets/dispatcher.hpp"

#include <caf/fwd.hpp>

#include <memory>

namespace postrider::actors {

/// Starts an actor that passes attempts of any target kind to `senders`, and
/// each result back to its partition exactly once. The caller stops `senders`.
http_worker_actor spawn_http_worker(caf::actor_system& system,
                                    targets::dispatcher_ptr senders);

} // namespace postrider::actors
