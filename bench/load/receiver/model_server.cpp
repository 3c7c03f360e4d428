#include "bench/load/receiver/model_server.hpp"

#include "bench/load/producer/payload.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace postrider::app {

namespace {

std::string endpoint_path(std::size_t endpoint) {
  return fmt::format("/e/{}", endpoint);
}

bool is_signed_with(const signing_key& key,
                    const net::server_request& request) {
  const auto now = std::chrono::time_point_cast<std::chrono::seconds>(
      std::chrono::system_clock::now());
  return verify_signature(key, request.find("webhook-id").value_or(""),
                          request.find("webhook-timestamp").value_or(""),
                          request.find("webhook-signature").value_or(""),
                          request.body, now, std::chrono::minutes{5});
}

} // namespace

model_server::model_server(const realistic_plan& plan,
                           std::uint64_t verify_every, std::size_t payload)
    : verify_every_{verify_every},
      size_limit_{payload + large_payload_excess / 2},
      server_{{},
              [this](const net::server_request& request,
                     const net::http_server::respond& respond) {
                send(handle(request), respond);
              }} {
  for (const auto& profile : plan.receivers)
    run_.receivers.emplace_back(profile);
  for (const auto endpoint : plan.endpoint_of)
    run_.events.push_back({.endpoint = endpoint});
  if (std::ranges::count(plan.receivers, receiver_kind::wrong_dns,
                         &receiver_profile::kind)
      > 0)
    dns_.emplace(server_.port(), [this](std::size_t endpoint) {
      return has_wrong_address(endpoint);
    });
}

model_server::~model_server() {
  server_.stop(std::chrono::milliseconds{0});
}

std::string model_server::url(std::size_t endpoint) const {
  const bool named =
      run_.receivers[endpoint].profile().kind == receiver_kind::wrong_dns;
  return fmt::format("http://{}:{}{}",
                     named ? model_dns::host_name(endpoint) : "127.0.0.1",
                     server_.port(), endpoint_path(endpoint));
}

void model_server::start(std::int64_t origin, std::vector<signing_key> keys) {
  {
    const std::lock_guard guard{mutex_};
    origin_ = origin;
  }
  keys_ = std::move(keys);
  server_.start();
}

bool model_server::drained() const {
  const std::lock_guard guard{mutex_};
  for (auto number = run_.events.size(); number-- > 0;) {
    const auto& event = run_.events[number];
    const auto& receiver = run_.receivers[event.endpoint];
    if (event.successes == 0 && !receiver.is_bad_payload(number)
        && receiver.profile().kind != receiver_kind::dead)
      return false;
  }
  return true;
}

run_record model_server::record() const {
  const std::lock_guard guard{mutex_};
  return run_;
}

model_response model_server::handle(const net::server_request& request) {
  const auto mark = read_payload(request.body);
  const std::lock_guard guard{mutex_};
  const run_time now{monotonic_now() - origin_};
  if (!mark || mark->number >= run_.events.size()
      || request.target != endpoint_path(run_.events[mark->number].endpoint)) {
    ++run_.unknown_requests;
    return {.status = 400};
  }
  auto& event = run_.events[mark->number];
  if (verify_every_ != 0 && ++requests_ % verify_every_ == 0
      && !is_signed_with(keys_[event.endpoint], request))
    ++run_.bad_signatures;
  const auto response = run_.receivers[event.endpoint].respond(
      mark->number, run_time{mark->intended - origin_}, now,
      request.body.size() > size_limit_);
  if (event.requests++ == 0)
    event.first_attempt = now;
  if (response.succeeded() && event.successes++ == 0)
    event.arrived = now;
  return response;
}

bool model_server::has_wrong_address(std::size_t endpoint) {
  const std::lock_guard guard{mutex_};
  return endpoint < run_.receivers.size()
         && run_.receivers[endpoint].has_wrong_address(
             run_time{monotonic_now() - origin_});
}

void model_server::send(const model_response& response,
                        const net::http_server::respond& respond) {
  net::server_response http;
  http.status = response.status;
  if (response.retry_after)
    http.headers.push_back({"Retry-After", "1"});
  if (response.delay.count() == 0)
    respond(std::move(http));
  else
    delays_.run_after(response.delay, [respond, http] { respond(http); });
}

} // namespace postrider::app
