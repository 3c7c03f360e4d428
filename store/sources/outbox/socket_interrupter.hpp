#pragma once

#include "store/error.hpp"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace postrider::store {

/// Lets another thread end a client library's connection. It holds a duplicate
/// of the descriptor, which the library may close at any time.
class socket_interrupter {
public:
  explicit socket_interrupter(int socket)
      : socket_{::fcntl(socket, F_DUPFD_CLOEXEC, 0)} {
    if (socket_ < 0)
      throw error{error::kind::transient, "out of file descriptors"};
  }
  ~socket_interrupter() { ::close(socket_); }
  socket_interrupter(const socket_interrupter&) = delete;
  socket_interrupter& operator=(const socket_interrupter&) = delete;

  void interrupt() const { ::shutdown(socket_, SHUT_RDWR); }

private:
  int socket_;
};

} // namespace postrider::store
