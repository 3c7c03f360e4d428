#include "actors/partition/request_sender.hpp"

#include "actors/partition/attempt_spans.hpp"
#include "actors/partition/refusal.hpp"
#include "core/failpoint.hpp"
#include "core/ordering/batch_builder.hpp"
#include "targets/encoding_cost.hpp"
#include "targets/format.hpp"
#include "targets/http/batch.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <utility>

namespace postrider::actors {

using namespace std::chrono;

namespace {

/// Encodes the delivery, unless that was done while the batch was filling.
batch_builder::item item_of(open_attempt& open, const endpoint& to,
                            const batch_splitter& splitter) {
  const auto& what = open.what;
  if (open.batch.item.empty() || open.version != to.version) {
    POSTRIDER_FAILPOINT("partition.begin." + what.event->type);
    open.batch.item = targets::batch_item(to, what.row, *what.event);
    open.version = to.version;
  }
  return {what.row, open.batch.item.size(), splitter.current(open.batch.part),
          what.read_at, what.prefetch_mark};
}

/// The whole partition has one place in a tenant's queue.
tenant_limits::waiter waiter_for(const partition_context& context,
                                 const std::string& tenant) {
  return {context.options.lease.partition,
          [address = context.self->address(), tenant] {
            if (const auto actor =
                    caf::actor_cast<caf::strong_actor_ptr>(address))
              caf::anon_send(caf::actor_cast<partition_actor>(actor),
                             atom::free_v, tenant);
          }};
}

/// A ticket lives as long as its request, also if this actor does not.
struct reserving_ticket : attempt_ticket {
  reserving_ticket(std::shared_ptr<attempt_inbox> to, std::int64_t job,
                   request_memory::reservation_ptr reserved)
      : attempt_ticket{std::move(to), job}, memory{std::move(reserved)} {}

  request_memory::reservation_ptr memory;
};

} // namespace

void request_sender::start(open_attempt& leader, bool alone) {
  const auto& what = leader.what;
  context_.handling = what.row.id;
  POSTRIDER_FAILPOINT("partition.begin");
  auto& of = breakers_.gate_of(what.to);
  if (of.unconfirmed) { // a delivery that was put back has returned a token
    deliveries_.put_back(leader);
    return gates_.set_lane(of);
  }
  if (const auto end = refuse(context_, what)) {
    outcomes_.unsent(what, *end);
    breakers_.cancel_probe(what.row);
    streams_.note_ended(what);
    deliveries_.release(leader);
    return gates_.offer_probe(of);
  }
  const auto& to = *what.to;
  const bool large = has_large_payload(what);
  const bool batched = targets::is_batched(to) && !large;
  members_.clear();
  members_.push_back(&leader);
  followers found;
  if (!may_send(to, of.used))
    return deliveries_.put_back(leader);
  auto cost = targets::cost_of(to, *what.event, payload_size(what));
  request_memory::reservation_ptr memory;
  if ((batched || cost.memory > request_memory::uncounted)
      && !reserve_memory(of, leader, cost.memory, memory))
    return deliveries_.put_back(leader);
  if (batched && !fill_batch(of, leader, alone, found)) {
    deliveries_.put_back(leader);
    return queues_.await_companions(to.id);
  }
  // Last, because the tenant's rate token cannot be returned.
  if (!enter_tenant(of, leader))
    return deliveries_.put_back(leader);
  slow_requests::encoder encode_batch;
  if (batched) {
    take_followers(leader, found);
    leader.batch.bytes = found.bytes;
    cost = targets::batch_cost(to, found.bytes);
    memory->resize(cost.memory);
    encode_batch = batch_encoder(leader);
  }

  if (large || (cost.is_slow() && context_.options.workers)) {
    auto job = begin_request(of, leader, std::move(memory));
    return batched ? slow_.send(leader, std::move(job), std::move(encode_batch))
                   : slow_.send_single(leader, std::move(job));
  }
  auto request = batched ? encode_batch() : encode_single(leader);
  jobs_.push_back(begin_request(of, leader, std::move(memory))
                      .with(std::move(request), what));
}

unencoded_job
request_sender::begin_request(endpoint_gate& of, open_attempt& leader,
                              request_memory::reservation_ptr memory) {
  const auto& to = *leader.what.to;
  deliveries_.start(leader, members_, context_.now());
  leader.concurrency = ++of.running;
  leader.probe = of.word.circuit_open;
  leader.in_round = of.word.in_round;
  if (leader.probe)
    of.probed = of.word.probe;
  const auto& options = context_.options;
  if (options.attempts)
    options.attempts->fetch_add(members_.size(), std::memory_order_relaxed);
  return {{{{},
            leader.what.to,
            to.connect_timeout.count() > 0 ? to.connect_timeout
                                           : options.connect_timeout,
            context_.timeout_of(to),
            options.begin_before,
            options.abort_after,
            leader.probe || leader.what.row.trial},
           std::make_shared<reserving_ticket>(deliveries_.inbox(),
                                              leader.ticket, memory)},
          std::move(memory)};
}

void request_sender::flush() {
  if (!jobs_.empty())
    context_.self->send(context_.peers.worker, atom::attempt_v,
                        std::exchange(jobs_, {}));
}

/// Blocks the endpoint during a backoff of this node, or without the master key
/// of its secrets. Neither uses an attempt.
bool request_sender::may_send(const endpoint& to, time_point now) {
  if (const auto until = context_.options.ours->backoff_until(to.id, now)) {
    gates_.wait_for_timer(to.id);
    context_.wake_in(*until - now);
    return false;
  }
  if (to.locked) {
    ++context_.options.counters->deferred;
    gates_.wait_for_key(to.id);
  }
  return !to.locked;
}

/// False if the request waits, until a delivery arrives or another request of
/// the endpoint ends.
bool request_sender::fill_batch(endpoint_gate& of, open_attempt& leader,
                                bool alone, followers& found) {
  const auto& to = *leader.what.to;
  const auto wait = [&](nanoseconds at_most) {
    context_.wake_in(at_most);
    return false;
  };
  if (of.running > 0 && of.splitter.is_narrowing(leader.batch.part))
    return wait(context_.options.defer);
  auto limits =
      of.splitter.limits(to.batch.value(), leader.batch.part, context_.now());
  // A probe risks the attempt of only one delivery.
  if (alone || of.word.circuit_open || of.trying != 0)
    limits.max_events = 1;
  batch_builder batch{limits};
  batch.add(item_of(leader, to, of.splitter));
  found.places =
      queues_.find_companions(leader.what.row, [&](const delivery& next) {
        if (batch.is_full())
          return batch_fit::full;
        context_.handling = next.id;
        auto& open = deliveries_.at(next.id);
        if (const auto end = refuse(context_, open.what))
          found.refused.emplace_back(&open, *end);
        else if (!has_large_payload(open.what)
                 && batch.add(item_of(open, to, of.splitter)))
          members_.push_back(&open);
        else
          return batch_fit::no;
        return batch_fit::yes;
      });
  context_.handling = leader.what.row.id;
  found.bytes = batch.bytes();
  if (const auto until = batch.wait_until();
      until && *until > context_.now() && !found.places.keeps_others_waiting)
    return wait(*until - context_.now());
  return true;
}

void request_sender::take_followers(open_attempt& leader,
                                    const followers& found) {
  queues_.take_companions(leader.what.row.endpoint, found.places);
  for (auto* open : members_)
    if (open != &leader)
      open->role = request_role::companion;
  // They end out of turn, so their strict streams are not told.
  for (const auto& [open, end] : found.refused) {
    open->role = request_role::companion;
    outcomes_.unsent(open->what, end);
    deliveries_.release(*open);
  }
}

bool request_sender::reserve_memory(endpoint_gate& of,
                                    const open_attempt& leader,
                                    std::size_t size,
                                    request_memory::reservation_ptr& out) {
  const auto& options = context_.options;
  const auto& tenant = of.to->tenant;
  if (!of.seat)
    of.seat = waiter_for(context_, tenant);
  auto& from =
      has_large_payload(leader.what) ? *options.large_memory : *options.memory;
  out = from.reserve(tenant, size, *of.seat);
  if (out)
    return true;
  options.counters->throttled.note(tenant, shared_resource::delivery_memory);
  of.delayed_by = bottleneck::tenant_limit;
  ++options.counters->deferred;
  gates_.wait_for_tenant(of.to->id);
  return false;
}

bool request_sender::enter_tenant(endpoint_gate& of, open_attempt& leader) {
  const auto& options = context_.options;
  const auto& tenant = of.to->tenant;
  if (!of.seat)
    of.seat = waiter_for(context_, tenant);
  const auto got = options.tenants->enter(tenant, *of.seat, context_.now());
  leader.seated = got.what == tenant_limits::verdict::granted;
  if (leader.seated)
    return true;
  context_.health().refused_tenant.add();
  of.delayed_by = bottleneck::tenant_limit;
  ++options.counters->deferred;
  if (got.what == tenant_limits::verdict::busy) {
    gates_.wait_for_tenant(of.to->id);
  } else {
    gates_.wait_for_timer(of.to->id);
    context_.wake_in(got.at - context_.now());
  }
  return false;
}

/// Also starts the span, whose context the receiver gets.
targets::message request_sender::encode_single(open_attempt& open) {
  const auto& options = context_.options;
  const auto& what = open.what;
  POSTRIDER_FAILPOINT("partition.begin." + what.event->type);
  const auto encode_event = [&](const event_content& event) {
    return metered_signing(context_.meters(), *what.to, [&] {
      return targets::target_of(*what.to).encode(
          {*what.to, what.row, options.around.wall_clock()}, event,
          options.wire);
    });
  };
  if (options.tracer)
    if (auto parent = start_span(*options.tracer, open); !parent.empty()) {
      auto traced = *what.event;
      traced.traceparent = std::move(parent);
      return encode_event(traced);
    }
  return encode_event(*what.event);
}

/// Takes the members' items and starts their spans. The result can run on any
/// thread.
slow_requests::encoder request_sender::batch_encoder(open_attempt& leader) {
  const auto& options = context_.options;
  // This order also gives a retried batch the same body, and so the same id.
  std::ranges::sort(members_, {}, [](const open_attempt* open) {
    return open->what.row.position();
  });
  std::vector<std::string> items;
  items.reserve(members_.size());
  for (auto* open : members_) {
    items.push_back(std::exchange(open->batch.item, {}));
    leader.batch.members.push_back(open->what.row.id);
  }
  return
      [items = std::move(items), to = leader.what.to,
       first = members_.front()->what.row, wire = options.wire,
       now = options.around.wall_clock(), counters = options.counters,
       parent = options.tracer ? start_spans(*options.tracer, members_) : ""] {
        const std::vector<std::string_view> views(items.begin(), items.end());
        auto request = metered_signing(
            counters->meters.partition_of(first.partition), *to, [&] {
              return targets::encode_batch({*to, first, now}, views, wire);
            });
        // Only in a header: a retry must have the same body.
        if (!parent.empty())
          request.headers.add("traceparent", parent);
        return request;
      };
}

} // namespace postrider::actors
