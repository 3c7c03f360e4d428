#include "targets/rabbitmq/connection.hpp"

#include "targets/broker_target.hpp"
#include "targets/rabbitmq/librabbitmq.hpp"

#include <algorithm>

namespace postrider::targets::rabbitmq {

namespace {

constexpr std::uint16_t max_heartbeat_seconds = 10;
constexpr std::chrono::minutes idle_timeout{5};
constexpr std::chrono::minutes sweep_interval{1};

/// In `tune`, zero means no limit.
template <class Number>
Number lower_limit(Number offered, Number ours) {
  return offered == 0 ? ours : std::min(offered, ours);
}

} // namespace

std::optional<std::string> vhost_of(const url& broker) {
  const auto path = parse_amqp_path(broker);
  return path ? std::optional{path->vhost} : std::nullopt;
}

void connection::start(net::http_client& loop, const attempt_job& first) {
  to_ = first.to;
  used_at_ = swept_at_ = steady::now();
  login_deadline_ = used_at_ + first.timeout;
  stream_ = loop.open_stream(*to_->target, to_->extras, first.connect_timeout,
                             weak_from_this());
  out_ = frame_writer{stream_};
  if (!stream_)
    state_ = state::closed;
}

channel* connection::channel_for(std::int64_t endpoint) {
  if (const auto known = numbers_.find(endpoint); known != numbers_.end())
    return &channels_.at(known->second);
  if (channels_.size() >= channel_max_) {
    sweep_channels();
    if (channels_.size() >= channel_max_)
      return nullptr;
  }
  std::uint16_t number = 1;
  while (channels_.contains(number))
    ++number;
  numbers_.emplace(endpoint, number);
  return &channels_.try_emplace(number, number, out_).first->second;
}

void connection::publish(attempt_job job, steady::time_point now) {
  if (closed())
    return finish(job, now, attempt_error::cancelled);
  if (!job.headers.fault().empty())
    return finish(job, now, attempt_error::internal, job.headers.fault());
  used_at_ = now;
  auto* own = channel_for(job.to->id);
  if (!own)
    return finish(job, now, attempt_error::broker_unavailable,
                  "all channels of the connection are in use");
  own->add(std::move(job), now);
  advance(*own, now);
}

void connection::advance(channel& which, steady::time_point now) {
  if (state_ == state::open && !blocked_)
    which.advance(now);
}

void connection::on_connected() {
  state_ = state::logging_in;
  out_.protocol_header();
}

void connection::on_bytes(std::string_view bytes) {
  heard_at_ = steady::now();
  in_.append(bytes);
  while (!closed())
    if (const auto frame = in_.next())
      handle(*frame, heard_at_);
    else
      break;
}

void connection::agree(broker_frame offered) {
  offered.channel_max = channel_max_ =
      lower_limit(offered.channel_max, channel_max_);
  offered.frame_max = std::max<std::uint32_t>(
      lower_limit(offered.frame_max, max_frame), AMQP_FRAME_MIN_SIZE);
  offered.heartbeat = lower_limit(offered.heartbeat, max_heartbeat_seconds);
  heartbeat_ = std::chrono::seconds{offered.heartbeat};
  out_.tune_and_open(offered, vhost_of(*to_->target).value_or("/"));
  // Channels were numbered before the broker's limit was known.
  for (auto at = channels_.upper_bound(channel_max_); at != channels_.end();
       ++at)
    at->second.end_all(attempt_error::broker_unavailable,
                       "all channels of the connection are in use");
  sweep_channels();
}

void connection::handle(const broker_frame& frame, steady::time_point now) {
  using enum broker_frame::kind;
  const bool logging_in = state_ == state::logging_in;
  if (frame.what == malformed)
    return on_closed(attempt_error::malformed_response,
                     "the peer does not speak AMQP 0-9-1; check the port, and "
                     "whether it needs amqps");
  if (frame.channel != 0) {
    if (const auto found = channels_.find(frame.channel);
        found != channels_.end()) {
      found->second.handle(frame);
      advance(found->second, now);
    }
  } else if (frame.what == start && logging_in) {
    const auto& auth = to_->broker->auth;
    out_.log_in(member_or(auth, "username"), member_or(auth, "password"));
  } else if (frame.what == tune && logging_in) {
    agree(frame);
  } else if (frame.what == close) {
    out_.close_ok();
    const bool refused = frame.code == AMQP_ACCESS_REFUSED
                         || (frame.code == AMQP_NOT_ALLOWED && logging_in);
    on_closed(refused ? attempt_error::broker_auth
                      : attempt_error::broker_unavailable,
              frame.text);
  } else if (frame.what == blocked) {
    blocked_ = frame.text;
  } else if ((frame.what == opened && logging_in)
             || (frame.what == unblocked && !logging_in)) {
    state_ = state::open;
    to_.reset();
    blocked_.reset();
    for (auto& [number, each] : channels_) {
      each.restart_timer(now);
      advance(each, now);
    }
  }
}

void connection::on_tick(steady::time_point now) {
  if (state_ == state::connecting && now >= login_deadline_)
    return on_closed(attempt_error::connect_timeout,
                     "no connection within the request timeout");
  if (state_ == state::logging_in && now >= login_deadline_)
    return on_closed(attempt_error::timeout_response,
                     "the broker did not complete the AMQP handshake");
  const auto error = blocked_ ? attempt_error::broker_unavailable
                              : attempt_error::timeout_response;
  const auto detail = blocked_ ? "the broker blocks publishers: " + *blocked_
                               : "the broker sent no confirm in time";
  bool stalled = false;
  for (auto& [number, each] : channels_) {
    each.expire(now, error, detail);
    stalled = stalled || each.stalled(now);
  }
  // A broker with a resource alarm reads nothing, but will go on afterwards.
  if (stalled && !blocked_)
    return on_closed(error, "the broker has stopped responding");
  if (state_ == state::open)
    keep_alive(now);
}

void connection::keep_alive(steady::time_point now) {
  if (now - heard_at_ >= 3 * heartbeat_)
    return on_closed(attempt_error::connection_reset,
                     "the broker has stopped sending heartbeats");
  if ((stream_->outdated() || now - used_at_ >= idle_timeout)
      && close_if_idle())
    return;
  if (now - beat_at_ >= heartbeat_ / 2) {
    beat_at_ = now;
    out_.heartbeat();
  }
  if (now - swept_at_ >= sweep_interval) {
    swept_at_ = now;
    sweep_channels();
  }
}

/// Closes the idle channels, and frees the numbers of those that are closed.
void connection::sweep_channels() {
  std::erase_if(numbers_, [this](const auto& entry) {
    auto& each = channels_.at(entry.second);
    if (!blocked_)
      each.close_if_idle();
    return each.closed() && each.idle() && channels_.erase(entry.second) > 0;
  });
}

bool connection::close_if_idle() {
  if (!std::ranges::all_of(channels_,
                           [](const auto& each) { return each.second.idle(); }))
    return false;
  if (state_ == state::open)
    out_.close();
  on_closed(attempt_error::cancelled, {});
  return true;
}

void connection::on_closed(attempt_error error, const std::string& detail) {
  if (std::exchange(state_, state::closed) == state::closed)
    return;
  stream_->close();
  for (auto& [number, each] : channels_)
    each.end_all(error, detail);
}

} // namespace postrider::targets::rabbitmq
