#include "actors/partition/poison_isolation.hpp"

#include "core/supervision/caution.hpp"

namespace postrider::actors {

namespace {

constexpr std::chrono::milliseconds turn_poll{5};
constexpr std::chrono::seconds mark_timeout{5};

} // namespace

void poison_isolation::begin_if_needed() {
  active_ = context_.options.lease.crashes >= careful_after;
  active_until_ = context_.now() + calm_after;
}

open_attempt* poison_isolation::take() {
  const auto now = context_.now();
  if (auto* open = std::exchange(marked_, nullptr);
      open && intake_.readmit(*open)) {
    if (lease_.allows_start()) {
      suspect_ = open->what.row.id;
      suspect_until_ = now + longest_mark;
      return open;
    }
    deliveries_.put_back(*open);
  }
  if (marking_)
    return nullptr;
  if (now >= active_until_) {
    active_ = false;
    end_turn();
    clear_mark();
    return lease_.allows_start() ? deliveries_.take() : nullptr;
  }
  if (now < suspect_until_ && deliveries_.contains(suspect_)
      && deliveries_.at(suspect_).running)
    context_.wake_in(suspect_until_ - now);
  else
    mark_next();
  return nullptr;
}

void poison_isolation::mark_next() {
  const auto& options = context_.options;
  end_turn();
  if (!lease_.allows_start())
    return;
  if (queues_.waiting() > 0
      && !options.flights->take_turn(options.lease.partition))
    context_.wake_in(turn_poll);
  else if (auto* next = deliveries_.take())
    mark(*next);
  else
    end_turn();
}

/// Nothing else releases a delivery that was taken, so `open` stays valid.
void poison_isolation::mark(open_attempt& open) {
  const auto give_up = [this, &open] {
    marking_ = false;
    deliveries_.put_back(open);
    end_turn();
  };
  marking_ = has_mark_ = true;
  context_.self
      ->request(context_.peers.leases, mark_timeout, atom::mark_v,
                context_.options.lease, open.what.row.id)
      .then(
          [this, &open, give_up](bool has_lease) {
            if (!has_lease)
              return give_up();
            marking_ = false;
            marked_ = &open;
            resume_();
          },
          [this, give_up](const caf::error&) {
            give_up();
            context_.wake_in(context_.options.defer);
          });
}

void poison_isolation::end_turn() {
  suspect_ = 0;
  context_.options.flights->give_turn(context_.options.lease.partition);
  if (queues_.waiting() == 0)
    clear_mark();
}

/// A crash from now on is not the fault of the marked delivery.
void poison_isolation::clear_mark() {
  if (std::exchange(has_mark_, false))
    context_.self
        ->request(context_.peers.leases, mark_timeout, atom::mark_v,
                  context_.options.lease, std::int64_t{0})
        .then([](bool) {}, [](const caf::error&) {});
}

} // namespace postrider::actors
