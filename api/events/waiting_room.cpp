#include "api/events/waiting_room.hpp"

#include "core/limits/seats.hpp"
#include "store/catalog/events/events.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <unordered_map>
#include <utility>
#include <vector>

namespace postrider::api {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t most_waiting = 1'000;
// Of what has ended before anybody asked for it.
constexpr std::size_t most_noted = 4'096;
constexpr auto between_looks = 500ms;

} // namespace

class waiting_room::impl : public std::enable_shared_from_this<impl> {
public:
  using job = std::function<void()>;

  explicit impl(ports engine)
      : engine_{std::move(engine)},
        watch_{engine_.outcomes ? engine_.outcomes
                                : std::make_shared<outcome_watch>()} {}

  void begin() {
    watch_->listen([self = weak_from_this()](std::span<const uuid> events) {
      if (const auto room = self.lock())
        room->told(events);
    });
    thread_ = std::jthread{
        [self = shared_from_this()](const std::stop_token& stopped) {
          self->keep_time(stopped);
        }};
  }

  bool enter(const std::string& tenant) {
    const std::lock_guard lock{mutex_};
    if (closed_ || !seats_.take(tenant))
      return false;
    ++taken_;
    watch_->want(1);
    return true;
  }

  void leave(const std::string& tenant) {
    const std::lock_guard lock{mutex_};
    seats_.leave(tenant);
    watch_->want(-1);
    if (--taken_ > 0)
      return;
    noted_.clear();
    order_.clear();
  }

  bool wait(const uuid& event, int deliveries, clock::time_point until,
            job then) {
    {
      const std::lock_guard lock{mutex_};
      if (closed_)
        return false;
      const auto known = noted_.find(event);
      const int left = deliveries - (known == noted_.end() ? 0 : known->second);
      if (left > 0) {
        const bool first = waiting_.empty();
        waiting_.emplace(event, entry{left, until, std::move(then)});
        if (first || until < next_) {
          hurried_ = true;
          wake_.notify_one();
        }
        return true;
      }
    }
    then();
    return true;
  }

  void told(std::span<const uuid> events) {
    std::vector<job> ready;
    {
      const std::lock_guard lock{mutex_};
      for (const auto& event : events) {
        note(event);
        for (auto [at, end] = waiting_.equal_range(event); at != end;)
          at = --at->second.left > 0 ? std::next(at) : take(at, ready);
      }
    }
    run(ready);
  }

  void close() {
    std::vector<job> ready;
    {
      const std::lock_guard lock{mutex_};
      closed_ = true;
      for (auto at = waiting_.begin(); at != waiting_.end();)
        at = take(at, ready);
    }
    run(ready);
  }

  void end() {
    close();
    thread_.request_stop();
    if (thread_.get_id() == std::this_thread::get_id())
      thread_.detach();
    else
      thread_.join();
  }

private:
  struct entry {
    int left = 0;
    clock::time_point until;
    job then;
  };
  using entries = std::unordered_multimap<uuid, entry>;

  entries::iterator take(entries::iterator at, std::vector<job>& into) {
    into.push_back(std::move(at->second.then));
    return waiting_.erase(at);
  }

  static void run(const std::vector<job>& ready) {
    for (const auto& one : ready)
      one();
  }

  void note(const uuid& event) {
    if (++noted_[event] == 1)
      order_.push_back(event);
    if (order_.size() <= most_noted)
      return;
    noted_.erase(order_.front());
    order_.pop_front();
  }

  /// Ends the waits whose time is up, and looks for what others have brought.
  void keep_time(const std::stop_token& stopped) {
    auto look_at = clock::now() + between_looks;
    while (!stopped.stop_requested()) {
      std::vector<job> ready;
      std::vector<uuid> asked;
      {
        std::unique_lock lock{mutex_};
        wake_.wait(lock, stopped, [this] { return !waiting_.empty(); });
        hurried_ = false;
        if (look_at <= clock::now()) // nobody waited
          look_at = clock::now() + between_looks;
        next_ = next(look_at);
        wake_.wait_until(lock, stopped, next_, [this] { return hurried_; });
        const auto now = clock::now();
        for (auto at = waiting_.begin(); at != waiting_.end();)
          at = at->second.until <= now ? take(at, ready) : std::next(at);
        if (now >= look_at) {
          look_at = now + between_looks;
          for (const auto& [event, one] : waiting_)
            asked.push_back(event);
        }
      }
      run(ready);
      if (!asked.empty())
        look(std::move(asked));
    }
  }

  clock::time_point next(clock::time_point look_at) const {
    for (const auto& [event, one] : waiting_)
      look_at = std::min(look_at, one.until);
    return look_at;
  }

  void look(std::vector<uuid> events) {
    engine_.query(
        {},
        [self = weak_from_this(),
         events = std::move(events)](store::catalog& db) {
          const auto ended = store::ended_events(db, events);
          if (const auto room = self.lock())
            room->found(ended);
        },
        [](const store::error&) {}); // the next look asks again
  }

  void found(const std::vector<uuid>& events) {
    std::vector<job> ready;
    {
      const std::lock_guard lock{mutex_};
      for (const auto& event : events)
        for (auto [at, end] = waiting_.equal_range(event); at != end;)
          at = take(at, ready);
    }
    run(ready);
  }

  ports engine_;
  std::shared_ptr<outcome_watch> watch_;
  std::mutex mutex_;
  std::condition_variable_any wake_;
  entries waiting_;
  std::unordered_map<uuid, int> noted_; ///< deliveries that have ended
  std::deque<uuid> order_;              ///< of those
  seats seats_{most_waiting, most_waiting / 4};
  int taken_ = 0;
  bool closed_ = false;
  bool hurried_ = false;     ///< somebody's time is up sooner than `next_`
  clock::time_point next_{}; ///< when the thread looks again
  std::jthread thread_;
};

waiting_room::waiting_room(ports engine)
    : impl_{std::make_shared<impl>(std::move(engine))} {
  impl_->begin();
}

waiting_room::~waiting_room() {
  impl_->end();
}

bool waiting_room::enter(const std::string& tenant) {
  return impl_->enter(tenant);
}

void waiting_room::leave(const std::string& tenant) {
  impl_->leave(tenant);
}

bool waiting_room::wait(const uuid& event, int deliveries,
                        clock::time_point until, std::function<void()> then) {
  return impl_->wait(event, deliveries, until, std::move(then));
}

void waiting_room::close() {
  impl_->close();
}

} // namespace postrider::api
