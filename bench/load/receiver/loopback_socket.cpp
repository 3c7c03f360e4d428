#include "bench/load/receiver/loopback_socket.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <system_error>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

namespace postrider::app {

loopback_socket::loopback_socket(int type, const char* address,
                                 std::uint16_t port)
    : descriptor_{::socket(AF_INET, type | SOCK_CLOEXEC | SOCK_NONBLOCK, 0)} {
  sockaddr_in where{};
  where.sin_family = AF_INET;
  where.sin_port = htons(port);
  auto* generic = reinterpret_cast<sockaddr*>(&where);
  socklen_t size = sizeof where;
  if (descriptor_ < 0 || ::inet_pton(AF_INET, address, &where.sin_addr) != 1
      || ::bind(descriptor_, generic, size) != 0
      || ::getsockname(descriptor_, generic, &size) != 0
      || (type == SOCK_STREAM && ::listen(descriptor_, SOMAXCONN) != 0)) {
    const int error = errno;
    if (descriptor_ >= 0)
      ::close(descriptor_);
    throw std::system_error{
        error, std::generic_category(),
        fmt::format("cannot listen on {}:{}", address, port)};
  }
  port_ = ntohs(where.sin_port);
}

loopback_socket::~loopback_socket() {
  ::close(descriptor_);
}

} // namespace postrider::app
