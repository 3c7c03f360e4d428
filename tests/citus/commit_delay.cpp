#include "tests/citus/commit_delay.hpp"

#include "tests/support/receiver_socket.hpp"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <string_view>
#include <vector>

namespace postrider::testing {

namespace {

constexpr int poll_ms = 50;

sockaddr_in loopback(int port) {
  sockaddr_in out{};
  out.sin_family = AF_INET;
  out.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  out.sin_port = htons(static_cast<std::uint16_t>(port));
  return out;
}

sockaddr* as_address(sockaddr_in& address) {
  return reinterpret_cast<sockaddr*>(&address);
}

} // namespace

commit_delay::commit_delay(int worker_port) : worker_port_{worker_port} {
  listener_ = listen_on("127.0.0.1", 0, 128);
  port_ = port_of(listener_);
  acceptor_ = std::thread{[this] { accept_all(); }};
}

commit_delay::~commit_delay() {
  stopping_ = true;
  acceptor_.join();
  ::close(listener_);
}

void commit_delay::accept_all() {
  std::vector<std::jthread> connections;
  for (pollfd waiting{listener_, POLLIN, 0}; !stopping_;)
    if (::poll(&waiting, 1, poll_ms) == 1)
      connections.emplace_back(
          [this, client = ::accept4(listener_, nullptr, nullptr,
                                    SOCK_CLOEXEC)] { forward(client); });
}

void commit_delay::forward(int client) {
  const int worker = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  auto address = loopback(worker_port_);
  bool open = ::connect(worker, as_address(address), sizeof address) == 0;
  std::array ends{pollfd{client, POLLIN, 0}, pollfd{worker, POLLIN, 0}};
  const int on = 1;
  for (const auto& end : ends)
    ::setsockopt(end.fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  std::vector<char> buffer(1 << 16);
  while (open && !stopping_) {
    ::poll(ends.data(), ends.size(), poll_ms);
    for (const auto& from : ends) {
      if (from.revents == 0 || !open)
        continue;
      const auto size = ::read(from.fd, buffer.data(), buffer.size());
      open = size > 0;
      const std::string_view data{buffer.data(),
                                  open ? static_cast<std::size_t>(size) : 0};
      if (data.find("COMMIT PREPARED 'citus_0_") != std::string_view::npos
          && armed_.exchange(false))
        for (holding_ = true; holding_ && !stopping_;)
          std::this_thread::sleep_for(std::chrono::milliseconds{1});
      open = open
             && ::send(from.fd == client ? worker : client, data.data(),
                       data.size(), MSG_NOSIGNAL)
                    == size;
    }
  }
  ::close(client);
  ::close(worker);
}

} // namespace postrider::testing
