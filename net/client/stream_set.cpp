#include "net/client/stream_set.hpp"

#include <boost/asio/post.hpp>

#include <array>
#include <utility>

namespace postrider::net::client {

class stream_set::stream final : public byte_stream,
                                 public std::enable_shared_from_this<stream> {
public:
  explicit stream(std::weak_ptr<stream_handler> handler)
      : handler_{std::move(handler)} {}

  void start(dial_tools tools, const url& where,
             std::shared_ptr<const endpoint_extras> as,
             steady::time_point deadline) {
    dial_ =
        std::make_shared<dial>(std::move(tools), where, std::move(as), deadline,
                               [weak = weak_from_this()](dial_result result) {
                                 if (const auto self = weak.lock())
                                   self->dialled(std::move(result));
                               });
    dial_->bypass_proxy();
    dial_->start();
  }

  void write(std::string_view bytes) override {
    if (closed_ || !link_)
      return;
    output_ += bytes;
    if (!std::exchange(flush_due_, true))
      boost::asio::post(link_->socket().get_executor(),
                        [self = shared_from_this()] { self->flush(); });
  }

  void close() override {
    if (std::exchange(closed_, true))
      return;
    if (!link_)
      return dial_->cancel();
    // A message that timed out must not reach the peer long after its retry.
    if (flush_due_ && link_->write(unsent(), {}).bytes < unsent().size())
      link_->discard_unsent();
    link_->close();
  }

  bool outdated() const override { return outdated_; }
  void mark_outdated() { outdated_ = true; }
  bool closed() const { return closed_; }

  void tick(steady::time_point now) {
    if (closed_)
      return;
    // If the loop was held up, input may be waiting that came in time.
    if (link_)
      receive();
    else
      dial_->tick(now);
    const auto handler = handler_.lock();
    if (!handler)
      close();
    else if (!closed_)
      handler->on_tick(now);
  }

  void end(attempt_error error, const std::string& detail) {
    if (closed_)
      return;
    close();
    if (const auto handler = handler_.lock())
      handler->on_closed(error, detail);
  }

private:
  using state = transport::state;

  std::string_view unsent() const {
    return std::string_view{output_}.substr(sent_);
  }

  void dialled(dial_result result) {
    if (!result.link)
      return end(result.error, result.detail);
    link_.emplace(std::move(*result.link));
    if (const auto handler = handler_.lock())
      handler->on_connected();
    receive();
  }

  void broke(state how) {
    if (how == state::failed && link_->secured())
      if (const auto fault = link_->fault(); fault.alert)
        return end(attempt_error::tls_failure, fault.what);
    end(attempt_error::connection_reset, how == state::end
                                             ? "the peer closed the connection"
                                             : "the connection was reset");
  }

  template <class Action>
  void wait(state what, Action then) {
    link_->socket().async_wait(what == state::want_read
                                   ? tcp_socket::wait_read
                                   : tcp_socket::wait_write,
                               [self = shared_from_this(), then](
                                   boost::system::error_code) { then(*self); });
  }

  void receive() {
    // A peer that sends without pause must not keep the loop to itself.
    constexpr int max_reads = 8;
    std::array<char, std::size_t{16} * 1024> buffer; // NOLINT(*-member-init)
    auto next = state::want_read;
    for (int reads = 0; !closed_ && reads < max_reads; ++reads) {
      const auto got = link_->read(buffer.data(), buffer.size());
      if (got.what == state::end || got.what == state::failed)
        return broke(got.what);
      if (got.what != state::done) {
        next = got.what;
        break;
      }
      if (const auto handler = handler_.lock())
        handler->on_bytes({buffer.data(), got.bytes});
    }
    if (!closed_ && !std::exchange(waiting_for_input_, true))
      wait(next, [](stream& self) {
        self.waiting_for_input_ = false;
        self.receive();
      });
  }

  void flush() {
    while (!closed_ && sent_ < output_.size()) {
      const auto put = link_->write(unsent(), {});
      if (put.what == state::end || put.what == state::failed) {
        receive(); // the peer may have said why
        return closed_ ? void() : broke(put.what);
      }
      if (put.what != state::done) {
        if (sent_ > output_.size() / 2)
          output_.erase(0, std::exchange(sent_, 0));
        return wait(put.what, [](stream& self) { self.flush(); });
      }
      sent_ += put.bytes;
    }
    constexpr std::size_t kept_capacity = std::size_t{512} * 1024;
    output_.clear();
    if (output_.capacity() > kept_capacity)
      output_.shrink_to_fit();
    sent_ = 0;
    flush_due_ = false;
  }

  std::weak_ptr<stream_handler> handler_;
  std::shared_ptr<dial> dial_;
  std::optional<transport> link_;
  std::string output_;
  std::size_t sent_ = 0;
  bool flush_due_ = false;
  bool waiting_for_input_ = false;
  bool outdated_ = false;
  bool closed_ = false;
};

stream_set::stream_set() = default;
stream_set::~stream_set() = default;

std::shared_ptr<byte_stream>
stream_set::open(dial_tools tools, const url& where,
                 std::shared_ptr<const endpoint_extras> as,
                 steady::time_point deadline,
                 std::weak_ptr<stream_handler> handler) {
  auto made = std::make_shared<stream>(std::move(handler));
  made->start(std::move(tools), where, std::move(as), deadline);
  return streams_.emplace_back(std::move(made));
}

void stream_set::tick(steady::time_point now) {
  // A handler may open another stream.
  for (const auto& each : std::vector{streams_})
    each->tick(now);
  std::erase_if(streams_, [](const auto& each) { return each->closed(); });
}

void stream_set::mark_outdated() {
  for (const auto& each : streams_)
    each->mark_outdated();
}

void stream_set::shut_down() {
  for (const auto& each : std::exchange(streams_, {}))
    each->end(attempt_error::cancelled, {});
}

} // namespace postrider::net::client
