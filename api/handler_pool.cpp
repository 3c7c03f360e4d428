#include "api/handler_pool.hpp"

#include "api/routes.hpp"
#include "core/large_payload.hpp"
#include "core/limits/slow_marks.hpp"
#include "core/limits/turns.hpp"

#include <algorithm>
#include <bit>
#include <condition_variable>
#include <ctime>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

namespace postrider::api {

namespace {

constexpr std::size_t largest_inline_body = std::size_t{64} << 10;
constexpr std::chrono::milliseconds costly_from{1};
constexpr std::chrono::seconds costly_for{10};

/// Whether this thread is running a step, which then covers the steps in it.
thread_local bool is_in_step = false;
/// Only CPU time shows that a step was costly rather than preempted, and
/// reading it is a system call. So a thread reads it only for this many more
/// steps, after one has taken long by the wall clock.
thread_local int steps_to_watch = 0;

std::chrono::nanoseconds thread_cpu_time() {
  timespec time{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
  return std::chrono::seconds{time.tv_sec}
         + std::chrono::nanoseconds{time.tv_nsec};
}

template <class Step>
void run_step(const Step& then, call_ptr request) {
  is_in_step = true;
  try {
    then(std::move(request));
  } catch (const std::exception&) {
    // The server responds with 500 to a request that is dropped.
  }
  is_in_step = false;
}

/// Bodies of one kind differ in size by less than a factor of four.
std::string kind_of_request(const call& request, const std::string& tenant) {
  const auto* route = request.chosen;
  return tenant + ' ' + (route ? name_of(*route) : "/in") + ' '
         + std::to_string(std::bit_width(request.request.body.size()) / 2);
}

} // namespace

class handler_pool::impl : public std::enable_shared_from_this<impl> {
public:
  using clock = std::chrono::steady_clock;

  impl(std::size_t threads, throttled_fn throttled)
      : share_{std::max<std::size_t>(threads, 2) - 1},
        throttled_{std::move(throttled)} {}

  void add_thread() {
    const std::lock_guard lock{mutex_};
    threads_.emplace_back([self = shared_from_this()] { self->work(); });
  }

  void run(call_ptr request, const std::string& tenant, bool is_costly,
           step then) {
    if (is_in_step)
      return then(std::move(request));
    const auto now = clock::now();
    const bool queues =
        is_costly || request->request.body.size() > largest_inline_body
        || (marks_.any(now)
            && marks_.has(kind_of_request(*request, tenant), now));
    if (queues && enqueue(request, tenant, then))
      return;
    if (steps_to_watch > 0) {
      --steps_to_watch;
      const auto kind = kind_of_request(*request, tenant);
      run_measured(then, std::move(request), kind);
      return;
    }
    run_step(then, std::move(request));
    if (clock::now() - now >= costly_from)
      steps_to_watch = 16;
  }

  void resume(const call_ptr& request, const std::string& tenant,
              std::function<void()> rest) {
    const queued_step then = [rest = std::move(rest)](const call_ptr&) {
      rest();
    };
    if (!enqueue(request, tenant, then))
      then(request);
  }

  void close() {
    std::vector<std::thread> threads;
    std::vector<call_ptr> waiting;
    {
      const std::lock_guard lock{mutex_};
      threads.swap(threads_);
      while (auto next = queue_.take([](auto&&...) { return true; }))
        waiting.push_back(std::move(next->what.request));
    }
    wake_.notify_all();
    for (const auto& request : waiting)
      answer(*request, try_again("draining", "this node is shutting down"));
    // The last call that refers to the pool may end on one of its threads.
    for (auto& one : threads)
      one.get_id() == std::this_thread::get_id() ? one.detach() : one.join();
  }

private:
  using queued_step = std::function<void(call_ptr)>;
  struct job {
    call_ptr request;
    queued_step then;
    std::string kind;
    bool is_large;
  };

  std::chrono::nanoseconds run_measured(const queued_step& then,
                                        call_ptr request,
                                        const std::string& kind) {
    const auto before = thread_cpu_time();
    run_step(then, std::move(request));
    const auto used = thread_cpu_time() - before;
    if (used >= costly_from)
      marks_.mark(kind, clock::now());
    return used;
  }

  bool enqueue(const call_ptr& request, const std::string& tenant,
               const queued_step& then) {
    const auto kind = kind_of_request(*request, tenant);
    // The platform publishes for every tenant, and only a parsed body says for
    // which. At least its small requests do not wait behind its large ones.
    const auto& caller = tenant.empty() ? kind : tenant;
    const bool is_large = is_large_payload(request->request.body.size());
    bool is_behind_own = false;
    {
      const std::lock_guard lock{mutex_};
      if (threads_.empty())
        return false;
      is_behind_own = queue_.waiting(caller) > 1;
      queue_.put(caller, {request, then, kind, is_large});
    }
    wake_.notify_one();
    if (is_behind_own && !tenant.empty() && throttled_)
      throttled_(tenant, shared_resource::api_cpu);
    return true;
  }

  void work() {
    std::unique_lock lock{mutex_};
    while (!threads_.empty()) {
      auto next = queue_.take([this](const job& one, std::size_t running) {
        return running < share_ && !(one.is_large && runs_large_);
      });
      if (!next) {
        wake_.wait(lock);
        continue;
      }
      auto& one = next->what;
      runs_large_ = runs_large_ || one.is_large;
      if (!queue_.empty())
        wake_.notify_one(); // the last job's end may have freed two
      lock.unlock();
      const auto used = run_measured(std::exchange(one.then, {}),
                                     std::move(one.request), one.kind);
      lock.lock();
      runs_large_ = runs_large_ && !one.is_large;
      queue_.done(next->caller, used, clock::now());
    }
  }

  const std::size_t share_;
  const throttled_fn throttled_;
  slow_marks marks_{costly_for};
  std::mutex mutex_;
  std::condition_variable wake_;
  turns<job> queue_;
  bool runs_large_ = false;
  std::vector<std::thread> threads_; ///< empty once it is closed
};

handler_pool::handler_pool(std::size_t threads, throttled_fn throttled)
    : impl_{std::make_shared<impl>(threads, std::move(throttled))} {
  for (std::size_t i = 0; i < threads; ++i)
    impl_->add_thread();
}

handler_pool::~handler_pool() {
  impl_->close();
}

void handler_pool::run(call_ptr request, const std::string& tenant,
                       bool is_costly, step then) {
  // Keeps the pool and `tenant` alive, also if the step ends the call.
  const auto held = request;
  impl_->run(std::move(request), tenant, is_costly, then);
}

void handler_pool::resume(const call_ptr& request, const std::string& tenant,
                          std::function<void()> rest) {
  impl_->resume(request, tenant, std::move(rest));
}

void handler_pool::close() {
  impl_->close();
}

void in_turn(call_ptr request, handler_pool::step then) {
  if (is_in_step)
    return then(std::move(request));
  static const std::string platform;
  const auto& of = *request;
  // Other bodies have filters, templates, schemas and keys to compile.
  const bool is_costly =
      of.chosen->needs != scope::ingest && !of.request.body.empty();
  of.on->handlers->run(std::move(request),
                       of.who.tenant ? *of.who.tenant : platform, is_costly,
                       then);
}

void run_handler(call_ptr request) {
  const auto handle = request->chosen->handle;
  in_turn(std::move(request), handle);
}

resume_fn resume_in_turn(call_ptr request) {
  return [request = std::move(request)](const std::string& tenant,
                                        std::function<void()> job) {
    request->on->handlers->resume(request, tenant, std::move(job));
  };
}

} // namespace postrider::api
