#include "net/server/connection.hpp"

#include "core/failpoint.hpp"
#include "net/server/slot.hpp"
#include "net/server/wire.hpp"

#include <boost/asio/buffer.hpp>
#include <boost/asio/write.hpp>

#include <algorithm>
#include <cstring>
#include <utility>

namespace postrider::net::server {

namespace asio = boost::asio;

namespace {

constexpr std::size_t first_buffer = 8 * 1024;
constexpr std::size_t body_buffer = 64 * 1024;
/// How much of a refused request is read so that its sender, still writing,
/// gets to see the answer (K-13).
constexpr std::size_t max_discard = 32 * 1024 * 1024;
constexpr std::chrono::milliseconds linger_time{2'000};
constexpr char tls_handshake_record = 0x16;

std::string peer_of(const asio::ip::tcp::socket& socket) {
  boost::system::error_code error;
  auto end = socket.remote_endpoint(error);
  if (error)
    return {};
  return end.address().to_string() + ':' + std::to_string(end.port());
}

} // namespace

connection::connection(std::shared_ptr<loop> loop, asio::ip::tcp::socket socket,
                       const guests::client& who)
    : loop_{std::move(loop)},
      socket_{std::move(socket)},
      client_{who},
      peer_{peer_of(socket_)},
      in_(first_buffer) {}

void connection::start(const server_tls& tls) {
  boost::system::error_code ignored;
  socket_.set_option(asio::ip::tcp::no_delay{true}, ignored);
  socket_.non_blocking(true, ignored);
  loop_->add(shared_from_this());
  if (!tls)
    return await_request();
  wait_until(loop_->shared().options.header_timeout);
  detect_tls(tls);
}

void connection::detect_tls(const server_tls& tls) {
  const auto self = shared_from_this();
  socket_.async_receive(
      asio::buffer(in_.data(), 1), asio::socket_base::message_peek,
      [this, self, tls](boost::system::error_code error, std::size_t) {
        if (error || closed_)
          return close();
        if (in_.front() != tls_handshake_record)
          return refuse(
              {400, "this port requires TLS: use https:// instead of http://"});
        tls_ = std::make_unique<tls_stream>(socket_, tls);
        tls_->handshake([self](boost::system::error_code failed, std::size_t) {
          failed || self->closed_ ? self->close() : self->await_request();
        });
      });
}

void connection::await_request() {
  stage_ = stage::head;
  started_ = false;
  head_only_ = false;
  answered_early_ = false;
  if (end_ == 0 && in_.size() > first_buffer)
    std::vector<char>(first_buffer).swap(in_);
  wait_until(loop_->shared().options.idle_timeout);
  read_head();
}

void connection::close() {
  if (std::exchange(closed_, true))
    return;
  loop_->remove(shared_from_this());
  --loop_->shared().connections;
  loop_->shared().clients.leave(client_);
  release_request();
  if (tls_)
    tls_->shutdown();
  boost::system::error_code ignored;
  socket_.close(ignored);
}

void connection::wait_until(std::chrono::milliseconds span) {
  deadline_ = loop_->now() + span;
}

std::string_view connection::unread() const {
  return {in_.data() + begin_, end_ - begin_};
}

void connection::consume(std::size_t count) {
  begin_ += count;
  if (begin_ == end_)
    begin_ = end_ = 0;
}

void connection::check_deadline() {
  if (stage_ == stage::handling || loop_->now() < deadline_)
    return;
  if (stage_ == stage::body || (stage_ == stage::head && started_))
    refuse({408, "timed out reading the request"});
  else
    close();
}

void connection::close_if_idle() {
  if (stage_ == stage::head && !started_)
    close();
}

void connection::read_more() {
  if (begin_ != 0) {
    std::memmove(in_.data(), in_.data() + begin_, end_ - begin_);
    end_ -= begin_;
    begin_ = 0;
  }
  // At most the body's size, so that the buffer limit bounds this too.
  const auto wanted =
      stage_ == stage::body
          ? std::min(body_buffer, reader_->missing(reader_->body_size()))
          : 0;
  if (in_.size() < wanted)
    in_.resize(wanted);
  else if (end_ == in_.size())
    in_.resize(in_.size() * 2);
  reading_ = true;
  const auto room = asio::buffer(in_.data() + end_, in_.size() - end_);
  auto done = [self = shared_from_this()](boost::system::error_code error,
                                          std::size_t count) {
    self->on_read(error, count);
  };
  if (tls_)
    tls_->read_some(room, std::move(done));
  else
    socket_.async_read_some(room, std::move(done));
}

void connection::on_read(boost::system::error_code error, std::size_t count) {
  reading_ = false;
  // A deadline may have refused the request while this read was under way.
  if (closed_ || stage_ == stage::writing)
    return;
  if (error)
    return close();
  if (stage_ == stage::lingering) {
    discarded_ += count;
    const auto most = std::max({max_discard, loop_->shared().body_limit.load(),
                                loop_->shared().open_body_limit.load()});
    return discarded_ > most ? close() : discard();
  }
  end_ += count;
  go_on();
}

void connection::go_on() {
  if (stage_ == stage::body)
    read_body();
  else if (stage_ == stage::skipping)
    skip_body();
  else
    read_head();
}

void connection::read_head() {
  const auto& options = loop_->shared().options;
  // One empty line before a request is forgiven (RFC 9112, 2.2).
  if (!started_ && unread().starts_with("\r\n"))
    consume(2);
  auto text = unread();
  if (text.empty() || (!started_ && text == "\r"))
    return read_more();
  if (!std::exchange(started_, true)) {
    wait_until(options.header_timeout);
    reader_.emplace(options.header_limit, loop_->shared().body_limit,
                    options.open_prefix, loop_->shared().open_body_limit);
  }
  consume(reader_->read(text));
  if (reader_->fault())
    return refuse(*reader_->fault());
  if (!reader_->head_done())
    return read_more();
  begin_body();
}

void connection::begin_body() {
  keep_ = reader_->keep_alive();
  head_only_ = reader_->is_head();
  awaits_continue_ = reader_->expects_continue() && unread().empty();
  consume(reader_->read(unread()));
  if (reader_->fault())
    return refuse(*reader_->fault());
  if (reader_->done())
    return dispatch(reader_->take());
  if (loop_->shared().options.bodies_on_demand)
    return dispatch(reader_->head());
  invite_body();
}

void connection::demand_body(std::uint64_t serial, body_demand demand) {
  if (closed_ || stage_ != stage::handling || serial != serial_)
    return;
  demand_ = std::move(demand);
  reserve_body() ? invite_body() : end_demand(std::nullopt);
}

void connection::invite_body() {
  stage_ = stage::body;
  reader_->reserve_body();
  wait_until(loop_->shared().options.body_timeout);
  if (std::exchange(awaits_continue_, false)) {
    static constexpr std::string_view go_ahead =
        "HTTP/1.1 100 Continue\r\n\r\n";
    boost::system::error_code error;
    const bool sent = tls_ ? tls_->try_write(go_ahead)
                           : socket_.write_some(asio::buffer(go_ahead), error)
                                 == go_ahead.size();
    // No room for 25 bytes means a peer that reads no answers.
    if (!sent)
      return close();
  }
  read_more();
}

/// A declared length is reserved whole, so that an admitted upload can finish.
/// A chunked body is reserved as it arrives.
bool connection::reserve_body() {
  const auto size = reader_->body_size() + reader_->missing(0);
  if (size <= first_buffer)
    return true;
  const auto& shared = loop_->shared();
  if (!reservation_)
    reservation_ = std::make_shared<body_reservation>(
        reader_->is_open() ? shared.open_budget : shared.budget,
        demand_.caller);
  return reservation_->grow_to(size);
}

void connection::read_body() {
  consume(reader_->read(unread()));
  if (reader_->fault())
    return refuse(*reader_->fault());
  if (demand_.done && !reserve_body())
    return end_demand(std::nullopt);
  if (!reader_->done())
    return read_more();
  if (demand_.done)
    return end_demand(
        received_body{reader_->take_body(), std::move(reservation_)});
  dispatch(reader_->take());
}

void connection::end_demand(std::optional<received_body> body) {
  stage_ = stage::handling;
  try {
    std::exchange(demand_, {}).done(std::move(body));
  } catch (const std::exception&) {
    // The slot responds with 500 when it is destroyed.
  }
}

/// Many clients read the response only after sending everything, and closing
/// would show them a reset instead.
void connection::skip_body() {
  const auto count = std::min(to_skip_, unread().size());
  consume(count);
  to_skip_ -= count;
  to_skip_ == 0 ? await_request() : read_more();
}

void connection::release_request() {
  reader_.reset();
  reservation_.reset();
  demand_.done = nullptr; // it refers back to this connection
}

void connection::dispatch(server_request request) {
  stage_ = stage::handling;
  request.peer = peer_;
  auto slot =
      std::make_shared<answer_slot>(loop_, shared_from_this(), ++serial_);
  if (!reader_->done())
    request.read_body = [slot](body_demand demand) {
      slot->demand_body(std::move(demand));
    };
  try {
    loop_->shared().handle(
        std::move(request),
        [slot](server_response response) { slot->fill(std::move(response)); });
  } catch (const std::exception&) {
    // The slot answers 500 when it goes.
  }
}

void connection::answer(std::uint64_t serial, server_response response) {
  if (closed_ || stage_ != stage::handling || serial != serial_)
    return;
  if (response.status == 0)
    return close();
  answered_early_ = !reader_->done();
  to_skip_ = answered_early_ ? reader_->missing(0) : 0;
  // The next request can only be found behind a body that is sure to come and
  // has a known length.
  if (answered_early_ && (to_skip_ == 0 || awaits_continue_))
    keep_ = false;
  write(std::move(response), keep_ && !loop_->shared().stopping);
}

void connection::refuse(const framing_fault& fault) {
  write(loop_->shared().options.refuse(fault.status, fault.detail), false);
}

void connection::write(server_response response, bool keep) {
  stage_ = stage::writing;
  keep_ = keep;
  release_request();
  wait_until(loop_->shared().options.body_timeout);
  status_ = response.status;
  out_reservation_ = std::move(response.reservation);
  out_ = to_bytes(response, keep, loop_->date(), head_only_);
  auto done = [self = shared_from_this()](boost::system::error_code error,
                                          std::size_t) {
    error || self->closed_ ? self->close() : self->on_written();
  };
  if (tls_)
    tls_->write(std::move(out_), std::move(done));
  else
    asio::async_write(socket_, asio::buffer(out_), std::move(done));
}

void connection::on_written() {
  POSTRIDER_FAILPOINT("server.wrote_" + std::to_string(status_));
  std::string{}.swap(out_); // clear() would keep the memory
  out_reservation_.reset();
  if (!keep_)
    return linger();
  stage_ = stage::skipping;
  skip_body();
}

void connection::linger() {
  if (tls_)
    tls_->shutdown();
  boost::system::error_code error;
  socket_.shutdown(asio::ip::tcp::socket::shutdown_send, error);
  if (error)
    return close();
  stage_ = stage::lingering;
  wait_until(answered_early_ ? loop_->shared().options.body_timeout
                             : linger_time);
  discard();
}

void connection::discard() {
  if (std::exchange(reading_, true))
    return;
  socket_.async_read_some(
      asio::buffer(in_),
      [self = shared_from_this()](boost::system::error_code error,
                                  std::size_t count) {
        self->on_read(error, count);
      });
}

} // namespace postrider::net::server
