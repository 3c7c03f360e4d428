#include "net/http_client.hpp"

#include "net/client/oauth/token_desk.hpp"
#include "net/client/pool.hpp"
#include "net/client/settings.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include <cassert>
#include <csignal>
#include <mutex>
#include <thread>

namespace postrider::net {

using client::exchange;
using client::exchange_ptr;

namespace {

constexpr std::chrono::milliseconds tick_every{250};
// Requests that begin between two looks at what came for idle connections.
constexpr std::size_t look_every = 16;

} // namespace

class http_client::impl {
public:
  explicit impl(http_client_settings settings)
      : latest_{settings},
        pool_{io_, std::move(settings), meters_},
        work_{io_.get_executor()},
        clock_{io_} {
    tick();
    // Signals are for the main thread; and writing to a closed TLS connection
    // must not raise SIGPIPE. A thread inherits what is blocked.
    sigset_t all;
    sigset_t before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    thread_ = std::thread{[this] { io_.run(); }};
    pthread_sigmask(SIG_SETMASK, &before, nullptr);
  }

  void send(std::vector<exchange_ptr> batch) {
    bool wake = false;
    {
      const std::lock_guard lock{mutex_};
      if (!stopped_) {
        wake = inbox_.empty();
        std::move(batch.begin(), batch.end(), std::back_inserter(inbox_));
        batch.clear();
      }
    }
    for (auto& each : batch)
      settle(std::move(each), attempt_error::cancelled);
    if (wake)
      boost::asio::post(io_, [this] { take_inbox(); });
  }

  void stop() {
    assert(std::this_thread::get_id() != thread_.get_id());
    {
      const std::lock_guard lock{mutex_};
      if (!stopped_) {
        stopped_ = true;
        boost::asio::post(io_, [this] {
          pool_.shut_down();
          tokens_.shut_down();
          ended_ = true;
          clock_.cancel();
          take_inbox();
          work_.reset();
        });
      }
    }
    std::call_once(joined_, [this] { thread_.join(); });
  }

  void apply(http_client_settings settings) {
    const std::lock_guard lock{mutex_};
    latest_ = settings;
    if (!stopped_)
      boost::asio::post(io_, [this, settings = std::move(settings)]() mutable {
        pool_.apply(std::move(settings));
      });
  }

  std::shared_ptr<const http_client_options> options() {
    const std::lock_guard lock{mutex_};
    return {latest_, &latest_->options};
  }

  client::pool& connections() { return pool_; }

  void explain_dns_failure(client::steady::time_point began,
                           std::function<void(bool)> done) {
    later([this, began, done = std::move(done)] {
      if (!ended_)
        pool_.names().explain_failure(began, done);
    });
  }

  bool on_loop() const {
    return std::this_thread::get_id() == thread_.get_id();
  }

  void later(std::function<void()> job) {
    boost::asio::post(io_, std::move(job));
  }

  http_client_gauges gauges() const { return {pool_.active(), pool_.idle()}; }
  const http_client_meters& meters() const { return *meters_; }

private:
  /// Tells that the loop turns, and how late it is.
  void tick() {
    meters_->loop.tick(client::steady::now());
    clock_.expires_after(tick_every);
    clock_.async_wait([this](boost::system::error_code fault) {
      // One that has expired already can't be cancelled any more.
      if (fault || ended_)
        return;
      meters_->loop.lag.observe(client::steady::now() - clock_.expiry());
      tick();
    });
  }

  void take_inbox() {
    std::vector<exchange_ptr> batch;
    {
      const std::lock_guard lock{mutex_};
      batch.swap(inbox_);
    }
    client::steady::time_point now;
    for (std::size_t i = 0; i < batch.size(); ++i) {
      if (i % look_every == 0) {
        pool_.look();
        now = client::steady::now();
        pool_.discount_stall(now);
      }
      // Time spent in the inbox does not count against the receiver.
      batch[i]->deadline = now + batch[i]->request.timeout;
      if (client::token_desk::concerns(batch[i]->request))
        tokens_.submit(std::move(batch[i]));
      else
        pool_.submit(std::move(batch[i]));
    }
  }

  const std::shared_ptr<http_client_meters> meters_ =
      std::make_shared<http_client_meters>();
  http_client_settings latest_; ///< guarded by `mutex_`
  boost::asio::io_context io_{1};
  client::pool pool_;
  client::token_desk tokens_{io_, pool_};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type>
      work_;
  boost::asio::steady_timer clock_;
  bool ended_ = false; ///< of the loop's thread
  std::thread thread_;
  std::once_flag joined_;
  std::mutex mutex_;
  std::vector<exchange_ptr> inbox_;
  bool stopped_ = false;
};

http_client_settings make_settings(http_client_options options) {
  return std::make_shared<const client::settings>(std::move(options));
}

http_client::http_client(http_client_options options)
    : http_client{make_settings(std::move(options))} {}

http_client::http_client(http_client_settings settings)
    : impl_{std::make_unique<impl>(std::move(settings))} {}

http_client::~http_client() {
  stop();
}

void http_client::send(http_request request, callback done) {
  std::vector<exchange_ptr> one;
  one.push_back(
      std::make_unique<exchange>(std::move(request), std::move(done)));
  impl_->send(std::move(one));
}

void http_client::send(
    std::vector<std::pair<http_request, callback>> requests) {
  std::vector<exchange_ptr> batch;
  batch.reserve(requests.size());
  for (auto& [request, done] : requests)
    batch.push_back(
        std::make_unique<exchange>(std::move(request), std::move(done)));
  impl_->send(std::move(batch));
}

void http_client::apply(http_client_settings settings) {
  impl_->apply(std::move(settings));
}

std::shared_ptr<const http_client_options> http_client::options() const {
  return impl_->options();
}

std::shared_ptr<byte_stream>
http_client::open_stream(const url& where,
                         std::shared_ptr<const endpoint_extras> as,
                         std::chrono::milliseconds connect_timeout,
                         std::weak_ptr<stream_handler> handler) {
  return impl_->connections().open_stream(where, std::move(as), connect_timeout,
                                          std::move(handler));
}

void http_client::explain_dns_failure(
    std::chrono::steady_clock::time_point began,
    std::function<void(bool)> done) const {
  impl_->explain_dns_failure(began, std::move(done));
}

bool http_client::on_loop() const {
  return impl_->on_loop();
}

void http_client::later(std::function<void()> job) {
  impl_->later(std::move(job));
}

void http_client::stop() {
  impl_->stop();
}

http_client_gauges http_client::gauges() const {
  return impl_->gauges();
}

const http_client_meters& http_client::meters() const {
  return impl_->meters();
}

} // namespace postrider::net
