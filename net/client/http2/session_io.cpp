#include "net/client/http2/limits.hpp"
#include "net/client/http2/session.hpp"
#include "net/client/pool.hpp"
#include "net/client/settings.hpp"

#include <linux/sockios.h>
#include <nghttp2/nghttp2.h>
#include <sys/ioctl.h>

#include <utility>

namespace postrider::net::client::http2 {

namespace {

bool would_block(transport::state state) {
  return state == transport::state::want_read
         || state == transport::state::want_write;
}

std::string describe_loss(std::uint32_t goaway_code) {
  if (goaway_code == NGHTTP2_NO_ERROR)
    return {};
  return std::string{"the server closed the HTTP/2 connection with "}
         + nghttp2_http2_strerror(goaway_code);
}

} // namespace

std::int64_t session::stream_allowance() const {
  // Leaves room for what is in flight when a limit is reached.
  const auto& limits = settings_->limits;
  return static_cast<std::int64_t>(8 * (limits.head + limits.body));
}

/// nghttp2 1.52 bounds neither CONTINUATION frames nor frames that it ignores
/// or answers at once, so everything that arrives is charged to an allowance.
void session::pull(bool ended) {
  if (const auto now = steady::now(); now >= allowance_until_) {
    allowance_until_ = now + std::chrono::seconds{1};
    allowance_ = base_allowance + stream_allowance() * std::ssize(streams_);
  }
  for (;;) {
    const auto [what, bytes] = link_.read(scratch_.data(), scratch_.size());
    if (would_block(what))
      return;
    if (what != transport::state::done)
      return read_failed();
    const auto taken = nghttp2_session_mem_recv(
        handle_.get(), reinterpret_cast<std::uint8_t*>(scratch_.data()), bytes);
    allowance_ -= static_cast<std::int64_t>(bytes);
    if (allowance_ < 0 || taken == NGHTTP2_ERR_FLOODED)
      return reject_server("the server flooded the HTTP/2 connection");
    if (taken < 0)
      return reject_server(std::string{"the server broke the HTTP/2 protocol: "}
                           + nghttp2_strerror(static_cast<int>(taken)));
    if (!ended && link_.drained())
      return;
  }
}

void session::read_failed() {
  const auto refusal = link_.refusal();
  // Over HTTP/1.1 the server may ask for a certificate at any time.
  if (refusal && refusal->declined)
    owner_.fall_back(*this);
  // Under TLS 1.3 a refusal of the client arrives after the handshake.
  if (refusal && (refusal->declined || !reused()))
    return lose_connection(attempt_error::tls_failure, refusal->what);
  // nghttp2 reports a protocol error through the GOAWAY that it would send.
  owner_.output().clear();
  produce();
  if (!reject_if_broken())
    lose_connection(attempt_error::connection_reset,
                    describe_loss(goaway_code_));
}

void session::flush() {
  if (write_broken_ || !write(std::exchange(unsent_, {})))
    return;
  auto& output = owner_.output();
  const auto turn_ends_at = written_ + max_write_per_turn;
  do {
    if (written_ >= turn_ends_at)
      return advance_soon();
    output.clear();
    // One at a time, so that `may_open` sees the window that is left.
    bool opened = false;
    do {
      opened = open_next();
      produce();
    } while (opened && output.size() < write_batch);
  } while (!output.empty() && write(output));
}

/// A new stream must not take window that an earlier one needs. Tomcat reads 20
/// streams at a time, and frees no window while a later one has it.
bool session::has_window() const {
  return std::cmp_greater(nghttp2_session_get_remote_window_size(handle_.get()),
                          bodies_left_);
}

bool session::would_delay(std::size_t body) const {
  if (!has_settings_ || draining_)
    return false;
  const auto of_stream = nghttp2_session_get_remote_settings(
      handle_.get(), NGHTTP2_SETTINGS_INITIAL_WINDOW_SIZE);
  const auto shared = nghttp2_session_get_remote_window_size(handle_.get());
  return body > of_stream
         || std::cmp_greater(bodies_left_ + bodies_queued_ + body, shared);
}

bool session::may_open() const {
  return !draining_ && our_error_ == 0 && pinged_at_ == never
         && streams_.size() < limit_ && has_window();
}

bool session::open_next() {
  if (queue_.empty() || !may_open())
    return false;
  const auto next = queue_.begin();
  const auto now = steady::now();
  owner_.discount_stall(now);
  if (too_late(next->work->request, now)) {
    finish(next, attempt_error::cancelled);
    return true;
  }
  const auto id = submit(handle_.get(), *next);
  if (id < 0) { // out of stream ids
    draining_ = true;
    return false;
  }
  auto& meters = owner_.meters();
  meters.http2_requests.add();
  (last_opened_ == 0 ? meters.fresh : meters.reused).add();
  next->id = last_opened_ = id;
  bodies_queued_ -= next->body_left.size();
  bodies_left_ += next->body_left.size();
  next->reused = reused();
  next->starts_at = written_ + owner_.output().size();
  if (next->body_left.empty())
    mark_sent(*next);
  streams_.splice(streams_.end(), queue_, next);
  allowance_ += stream_allowance();
  silent_since_ = std::min(silent_since_, now);
  queue_blocked_since_ = never;
  return true;
}

void session::mark_sent(stream& which) {
  which.ends_at = written_ + owner_.output().size();
  which.last_id_at_end = last_opened_;
}

void session::produce() {
  auto& output = owner_.output();
  while (output.size() < write_batch) {
    const std::uint8_t* frame = nullptr;
    const auto size = nghttp2_session_mem_send(handle_.get(), &frame);
    if (size < 0)
      our_error_ = NGHTTP2_INTERNAL_ERROR;
    if (size <= 0)
      return;
    output.append(reinterpret_cast<const char*>(frame),
                  static_cast<std::size_t>(size));
  }
}

/// The size of the whole frames at the start of `bytes` that fit a TLS record.
std::size_t session::next_record(std::string_view bytes) {
  auto end = static_cast<std::size_t>(next_frame_at_ - written_);
  while (end < bytes.size()) {
    std::size_t size = 0;
    for (const char byte : bytes.substr(end, 3))
      size = size << 8 | static_cast<unsigned char>(byte);
    if (end > 0 && end + frame_header_size + size > record_size)
      break;
    end += frame_header_size + size;
  }
  next_frame_at_ = written_ + end;
  return end;
}

/// Whether the socket took all of it.
bool session::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const auto [what, taken] =
        link_.write(bytes.substr(0, next_record(bytes)), {});
    if (would_block(what)) {
      unsent_ = bytes;
      return false;
    }
    if (what != transport::state::done) {
      // Responses or a GOAWAY may have come before the end: reading will tell.
      write_broken_ = draining_ = true;
      return false;
    }
    written_ += taken;
    bytes.remove_prefix(taken);
  }
  return true;
}

void session::detach(stream& which) {
  if (which.closed)
    return;
  nghttp2_session_set_stream_user_data(handle_.get(), which.id, nullptr);
  nghttp2_submit_rst_stream(handle_.get(), NGHTTP2_FLAG_NONE, which.id,
                            NGHTTP2_CANCEL);
}

void session::ping(steady::time_point now) {
  if (pinged_at_ != never)
    return;
  pinged_at_ = now;
  nghttp2_submit_ping(handle_.get(), NGHTTP2_FLAG_NONE, nullptr);
}

void session::say_goodbye() {
  nghttp2_session_terminate_session(handle_.get(), NGHTTP2_NO_ERROR);
  owner_.output().clear();
  produce();
  write(owner_.output());
}

bool session::has_unacknowledged_bytes() {
  int queued = 0;
  return !unsent_.empty() || ioctl(take_over(), SIOCOUTQ, &queued) != 0
         || queued > 0;
}

} // namespace postrider::net::client::http2
