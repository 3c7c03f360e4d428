#include "net/http_server.hpp"

#include "core/http/client_address.hpp"
#include "net/server/connection.hpp"
#include "net/server/loop.hpp"
#include "net/server/wire.hpp"

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>

#include <algorithm>
#include <future>
#include <stdexcept>

namespace postrider::net {

namespace asio = boost::asio;
using asio::ip::tcp;

std::optional<std::string_view>
server_request::find(std::string_view name) const {
  for (const auto& field : headers)
    if (same_header_name(field.name, name))
      return field.value;
  return {};
}

namespace {

http_server_options with_defaults(http_server_options options) {
  options.threads = std::max<std::size_t>(options.threads, 1);
  if (options.max_connections_per_client == 0)
    options.max_connections_per_client =
        std::max<std::size_t>(options.max_connections * 3 / 4, 1);
  if (!options.refuse)
    options.refuse = [](int status, std::string_view detail) {
      return server_response{
          status, {{"Content-Type", "text/plain"}}, std::string{detail} + "\n"};
    };
  return options;
}

/// How long accepting rests when the process is out of descriptors.
constexpr std::chrono::milliseconds accept_pause{100};

} // namespace

class http_server::impl {
public:
  impl(http_server_options options, handler handle)
      : shared_{std::make_shared<server::shared_state>()} {
    shared_->options = with_defaults(std::move(options));
    shared_->handle = std::move(handle);
    apply(shared_->options);
    for (std::size_t i = 0; i < shared_->options.threads; ++i)
      loops_.push_back(std::make_shared<server::loop>(shared_));
    acceptor_.emplace(loops_.front()->context());
    pause_.emplace(loops_.front()->context());
    listen();
  }

  ~impl() { stop(std::chrono::milliseconds{0}); }

  void start() {
    accept();
    for (auto& loop : loops_)
      loop->start();
    started_ = true;
  }

  void apply(const http_server_options& options) {
    shared_->body_limit = options.body_limit;
    shared_->open_body_limit = options.open_body_limit;
    shared_->budget->set_limit(options.buffer_limit);
    shared_->open_budget->set_limit(options.open_buffer_limit);
    latest_ = std::make_shared<const http_server_options>(options);
  }

  std::uint16_t port() const { return port_; }

  std::size_t connections() const { return shared_->connections; }

  std::vector<const loop_meters*> meters() const {
    std::vector<const loop_meters*> out;
    for (const auto& loop : loops_)
      out.push_back(&loop->meters());
    return out;
  }

  void stop(std::chrono::milliseconds grace) {
    if (std::exchange(stopped_, true))
      return;
    shared_->stopping = true;
    if (started_)
      stop_accepting();
    auto end = server::loop::clock::now() + grace;
    while (shared_->connections != 0 && server::loop::clock::now() < end) {
      for (auto& loop : loops_)
        loop->close_idle();
      std::this_thread::sleep_for(std::chrono::milliseconds{2});
    }
    for (auto& loop : loops_)
      loop->finish();
  }

private:
  void listen() {
    const auto& options = shared_->options;
    boost::system::error_code error;
    auto address = asio::ip::make_address(options.address, error);
    if (!error) {
      tcp::endpoint where{address, options.port};
      acceptor_->open(where.protocol(), error);
      if (!error)
        acceptor_->set_option(tcp::acceptor::reuse_address{true}, error);
      if (!error)
        acceptor_->bind(where, error);
      if (!error)
        acceptor_->listen(asio::socket_base::max_listen_connections, error);
    }
    if (error)
      throw std::runtime_error{"cannot listen on " + options.address + ":"
                               + std::to_string(options.port) + ": "
                               + error.message()};
    port_ = acceptor_->local_endpoint().port();
  }

  void stop_accepting() {
    std::promise<void> done;
    asio::post(loops_.front()->context(), [&] {
      boost::system::error_code ignored;
      acceptor_->close(ignored);
      pause_->cancel();
      done.set_value();
    });
    done.get_future().wait();
  }

  void accept() {
    auto loop = loops_[next_++ % loops_.size()];
    acceptor_->async_accept(
        loop->context(),
        [this, loop](boost::system::error_code error, tcp::socket socket) {
          if (shared_->stopping || error == asio::error::operation_aborted)
            return;
          if (error)
            return rest();
          take(loop, std::move(socket));
          accept();
        });
  }

  void rest() {
    pause_->expires_after(accept_pause);
    pause_->async_wait([this](boost::system::error_code error) {
      if (!error)
        accept();
    });
  }

  void take(const std::shared_ptr<server::loop>& loop, tcp::socket socket) {
    const auto& options = shared_->options;
    if (shared_->connections >= options.max_connections)
      return turn_away(std::move(socket), "too many open connections");
    boost::system::error_code gone;
    const auto address = socket.remote_endpoint(gone).address();
    const auto who = server::guests::client_of(address);
    const auto latest = latest_.load();
    const auto peer = parse_client_address(address.to_string());
    const bool proxy = peer && is_trusted_proxy(*peer, latest->trusted_proxies);
    if (!shared_->clients.enter(who, proxy
                                         ? options.max_connections
                                         : options.max_connections_per_client))
      return turn_away(std::move(socket),
                       "too many open connections from this client");
    ++shared_->connections;
    asio::post(loop->context(), [loop, who, latest,
                                 socket = std::move(socket)]() mutable {
      std::make_shared<server::connection>(loop, std::move(socket), who)
          ->start(latest->tls);
    });
  }

  /// Says why in one write that must not wait, and forgets the connection.
  void turn_away(tcp::socket socket, std::string_view why) {
    // A response would need the handshake that the limit is there to prevent.
    if (latest_.load()->tls)
      return;
    const auto answer = server::to_bytes(shared_->options.refuse(503, why),
                                         false, loops_.front()->date());
    boost::system::error_code ignored;
    socket.non_blocking(true, ignored);
    socket.write_some(asio::buffer(answer), ignored);
  }

  std::shared_ptr<server::shared_state> shared_;
  std::atomic<std::shared_ptr<const http_server_options>> latest_;
  std::vector<std::shared_ptr<server::loop>> loops_;
  std::optional<tcp::acceptor> acceptor_;
  std::optional<asio::steady_timer> pause_;
  std::uint16_t port_ = 0;
  std::size_t next_ = 0;
  bool started_ = false;
  bool stopped_ = false;
};

http_server::http_server(http_server_options options, handler handle)
    : impl_{std::make_unique<impl>(std::move(options), std::move(handle))} {}
http_server::~http_server() = default;

void http_server::start() {
  impl_->start();
}
void http_server::apply(const http_server_options& options) {
  impl_->apply(options);
}
std::uint16_t http_server::port() const {
  return impl_->port();
}
std::size_t http_server::connections() const {
  return impl_->connections();
}
std::vector<const loop_meters*> http_server::meters() const {
  return impl_->meters();
}
void http_server::stop(std::chrono::milliseconds grace) {
  impl_->stop(grace);
}

} // namespace postrider::net
