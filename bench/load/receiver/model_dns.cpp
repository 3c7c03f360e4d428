#include "bench/load/receiver/model_dns.hpp"

#include "bench/load/receiver/dns_reply.hpp"

#include <fmt/format.h>

#include <charconv>
#include <utility>

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

namespace postrider::app {

std::string model_dns::host_name(std::size_t endpoint) {
  return fmt::format("{}.bench.test", endpoint);
}

model_dns::model_dns(std::uint16_t receiver_port, is_wrong_now is_wrong)
    : is_wrong_{std::move(is_wrong)},
      queries_{SOCK_DGRAM, "127.0.0.1", 0},
      wrong_listener_{SOCK_STREAM, wrong_address, receiver_port},
      thread_{[this] {
        constexpr int stop_check_ms = 100;
        pollfd readable{queries_.descriptor(), POLLIN, 0};
        while (!stopping_)
          if (::poll(&readable, 1, stop_check_ms) > 0)
            answer_query();
      }} {}

model_dns::~model_dns() {
  stopping_ = true;
  thread_.join();
}

std::uint64_t model_dns::take_wrong_connections() const {
  for (std::uint64_t count = 0;; ++count) {
    const int connection =
        ::accept4(wrong_listener_.descriptor(), nullptr, nullptr, SOCK_CLOEXEC);
    if (connection < 0)
      return count;
    ::close(connection);
  }
}

void model_dns::answer_query() const {
  std::array<char, 512> query{};
  sockaddr_in sender{};
  auto* generic = reinterpret_cast<sockaddr*>(&sender);
  socklen_t sender_size = sizeof sender;
  const auto size = ::recvfrom(queries_.descriptor(), query.data(),
                               query.size(), 0, generic, &sender_size);
  if (size < 0)
    return;
  const auto look_up = [this](std::string_view label) {
    std::optional<ipv4_bytes> address;
    std::size_t endpoint = 0;
    const auto* end = label.data() + label.size();
    if (std::from_chars(label.data(), end, endpoint).ec == std::errc{})
      ::inet_pton(AF_INET, is_wrong_(endpoint) ? wrong_address : "127.0.0.1",
                  address.emplace().data());
    return address;
  };
  const auto reply =
      dns_reply({query.data(), static_cast<std::size_t>(size)}, look_up);
  if (!reply.empty())
    ::sendto(queries_.descriptor(), reply.data(), reply.size(), 0, generic,
             sender_size);
}

} // namespace postrider::app
