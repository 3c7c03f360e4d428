#include "actors/partition/partition_state.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>

#include <utility>

// Rates of endpoints, and the room and rate of their tenants.

namespace postrider::actors {

void partition_state::ask_for_tokens() {
  if (draining)
    return;
  for (const auto endpoint : gates.metered()) {
    auto& of = *gates.find(endpoint);
    if (of.asked || of.word.what != permit::mode::open || !of.circuit_allows())
      continue;
    if (const auto many = waiting.wanted(endpoint); many > 0) {
      of.asked = true;
      // One batch may take all that waits, and spare tokens would add up.
      self->send(of.breaker, atom::want_v, of.to->batch ? 1 : many);
    }
  }
}

/// All of this partition stand in a tenant's line as one.
tenant_limits::waiter partition_state::seat_of(const std::string& tenant) {
  const caf::actor_addr me{self->address()};
  return {options.lease.partition, [me, tenant] {
            if (const auto driver = caf::actor_cast<caf::strong_actor_ptr>(me))
              caf::anon_send(caf::actor_cast<partition_actor>(driver),
                             atom::free_v, tenant);
          }};
}

/// Taken before the attempt and given back after it; the rate comes last, as a
/// token can't be given back.
bool partition_state::tenant_lets(guard& of, open_attempt& open) {
  const auto& tenant = of.to->tenant;
  const auto got = options.tenants->enter(tenant, *of.seat, now());
  if (got.what == tenant_limits::verdict::granted) {
    open.seated = true;
    return true;
  }
  health().refused_tenant.add();
  of.delayed_by = bottleneck::tenant_limit;
  ++options.counters->deferred;
  if (got.what == tenant_limits::verdict::busy) {
    gates.wait_for_tenant(of.to->id);
  } else {
    gates.wait_for_timer(of.to->id);
    pump_in(got.at - now());
  }
  return false;
}

bool partition_state::opens(const endpoint& to) {
  if (!to.locked)
    return true;
  ++options.counters->deferred;
  gates.wait_for_key(to.id);
  return false;
}

} // namespace postrider::actors
