#include "api/deliveries/owner_wait.hpp"

#include "api/events/waiting_room.hpp"
#include "store/catalog/events/events.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace postrider::api {

namespace {

using namespace std::chrono_literals;

/// One waiting request, which has a seat in the waiting room.
class owner_wait : public std::enable_shared_from_this<owner_wait> {
public:
  owner_wait(call_ptr request, std::function<bool(store::catalog&)> has_ended,
             std::function<void(call&, store::catalog&)> respond)
      : request_{std::move(request)},
        has_ended_{std::move(has_ended)},
        respond_{std::move(respond)} {}
  ~owner_wait() { request_->on->room->leave(asker_of(*request_).tenant); }
  owner_wait(const owner_wait&) = delete;
  owner_wait& operator=(const owner_wait&) = delete;

  void check(store::catalog& db) {
    const auto now = waiting_room::clock::now();
    pause_ = std::min(pause_ * 2, 50ms);
    // No event ends this wait, only its time.
    if (now >= deadline_ || has_ended_(db)
        || !request_->on->room->wait(
            {}, std::numeric_limits<int>::max(), now + pause_,
            [self = shared_from_this()] { self->check_again(); }))
      respond_(*request_, db);
  }

private:
  void check_again() {
    ask_store(request_, [self = shared_from_this()](call&, store::catalog& db) {
      self->check(db);
    });
  }

  call_ptr request_;
  std::function<bool(store::catalog&)> has_ended_;
  std::function<void(call&, store::catalog&)> respond_;
  waiting_room::clock::time_point deadline_ = waiting_room::clock::now() + 1s;
  std::chrono::milliseconds pause_{3};
};

} // namespace

void await_owner(call& of, store::catalog& db,
                 std::function<bool(store::catalog&)> has_ended,
                 std::function<void(call&, store::catalog&)> respond) {
  of.on->engine.changed();
  if (!of.on->room->enter(asker_of(of).tenant))
    return respond(of, db);
  std::make_shared<owner_wait>(of.shared_from_this(), std::move(has_ended),
                               std::move(respond))
      ->check(db);
}

void await_erasure(call& of, store::catalog& db,
                   const std::vector<uuid>& events,
                   std::function<void(call&)> respond) {
  await_owner(
      of, db,
      [events](store::catalog& in) {
        return std::ranges::none_of(events, [&](const uuid& event) {
          return store::has_open_deliveries(in, event);
        });
      },
      [events, respond = std::move(respond)](call& to, store::catalog& in) {
        // An outcome may have been recorded while the erasure was uncommitted.
        for (const auto& event : events)
          store::erase_responses(in, event);
        respond(to);
      });
}

} // namespace postrider::api
