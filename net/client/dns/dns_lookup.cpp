#include "net/client/dns/dns_lookup.hpp"

#include <boost/asio/posix/stream_descriptor.hpp>
#include <boost/asio/post.hpp>

#include <ares.h>
#include <netinet/in.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <limits>
#include <utility>

namespace postrider::net::client {

namespace {

using descriptor = boost::asio::posix::stream_descriptor;

constexpr std::size_t max_addresses = 16;
// Doubles each round. Short enough to reach a second name server within the
// default connect timeout.
constexpr int first_timeout_ms = 1'000;
constexpr int tries_per_server = 3;

ip_address from_sockaddr(const sockaddr* where) {
  ip_address result;
  if (where->sa_family == AF_INET6) {
    std::memcpy(result.bytes.data(),
                &reinterpret_cast<const sockaddr_in6*>(where)->sin6_addr, 16);
    return result;
  }
  result.v4 = true;
  result.bytes[10] = result.bytes[11] = 0xff;
  std::memcpy(result.bytes.data() + 12,
              &reinterpret_cast<const sockaddr_in*>(where)->sin_addr, 4);
  return result;
}

bool out_of_descriptors() {
  const int probe = ::eventfd(0, EFD_CLOEXEC);
  if (probe >= 0)
    ::close(probe);
  return probe < 0;
}

lookup_result failed_lookup(int status) {
  switch (status) {
  case ARES_ENOTFOUND:
  case ARES_ENODATA:
  case ARES_EBADNAME:
  case ARES_EBADRESP:
    return {{}, ares_strerror(status), attempt_error::dns_failure};
  default:
    break;
  }
  // c-ares has one status for SERVFAIL, an unreachable server and a socket
  // that could not be opened.
  if (status == ARES_ENOMEM || out_of_descriptors())
    return {{}, "out of descriptors or memory", attempt_error::local_resources};
  return {{},
          "the name servers failed or did not respond",
          attempt_error::dns_unavailable};
}

lookup_result successful_lookup(const ares_addrinfo& found) {
  lookup_result result;
  int ttl = std::numeric_limits<int>::max();
  for (const auto* alias = found.cnames; alias; alias = alias->next)
    ttl = std::min(ttl, alias->ttl);
  for (const auto* node = found.nodes;
       node && result.addresses.size() < max_addresses; node = node->ai_next) {
    result.addresses.push_back(from_sockaddr(node->ai_addr));
    ttl = std::min(ttl, node->ai_ttl);
  }
  result.ttl = std::chrono::seconds{ttl};
  return result;
}

} // namespace

struct dns_lookup::watched_socket {
  struct interest {
    bool wanted = false;
    bool armed = false;
  };

  explicit watched_socket(boost::asio::io_context& io) : handle{io} {}

  descriptor handle;
  interest read;
  interest write;
};

dns_lookup::dns_lookup(boost::asio::io_context& io, callback done)
    : io_{io}, done_{std::move(done)} {}

dns_lookup::~dns_lookup() {
  if (channel_)
    ares_destroy(channel_); // reports each socket to socket_changed
}

void dns_lookup::start(const std::string& name,
                       const std::optional<name_server>& server,
                       bool search_domains) {
  if (const int status = open_channel(server, search_domains);
      status != ARES_SUCCESS)
    return finish(failed_lookup(status));
  ares_addrinfo_hints hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  const auto completed = [](void* self, int status, int, ares_addrinfo* found) {
    if (status != ARES_EDESTRUCTION)
      static_cast<dns_lookup*>(self)->finish(status == ARES_SUCCESS
                                                 ? successful_lookup(*found)
                                                 : failed_lookup(status));
    if (found)
      ares_freeaddrinfo(found);
  };
  ares_getaddrinfo(channel_, name.c_str(), nullptr, &hints, completed, this);
}

int dns_lookup::open_channel(const std::optional<name_server>& server,
                             bool search_domains) {
  static const int initialized = ares_library_init(ARES_LIB_INIT_ALL);
  if (initialized != ARES_SUCCESS)
    return initialized;
  std::string hosts_file_then_dns = "fb";
  ares_options options{};
  options.flags =
      (search_domains ? 0 : ARES_FLAG_NOSEARCH) | ARES_FLAG_NOALIASES;
  options.timeout = first_timeout_ms;
  options.tries = tries_per_server;
  options.lookups = hosts_file_then_dns.data();
  options.sock_state_cb_data = this;
  options.sock_state_cb = [](void* self, int fd, int read, int write) {
    static_cast<dns_lookup*>(self)->socket_changed(fd, read != 0, write != 0);
  };
  // ares_getaddrinfo searches despite NOSEARCH, so the domain list is set
  // empty.
  int given = ARES_OPT_FLAGS | ARES_OPT_TIMEOUTMS | ARES_OPT_TRIES
              | ARES_OPT_LOOKUPS | (search_domains ? 0 : ARES_OPT_DOMAINS)
              | ARES_OPT_SOCK_STATE_CB;
#ifdef ARES_OPT_QUERY_CACHE
  // Newer versions would keep answers for up to an hour, below our own cache.
  options.qcache_max_ttl = 0;
  given |= ARES_OPT_QUERY_CACHE;
#endif
  const int status = ares_init_options(&channel_, &options, given);
  if (status != ARES_SUCCESS || !server)
    return status;
  const auto only =
      to_string(server->address) + ":" + std::to_string(server->port);
  return ares_set_servers_ports_csv(channel_, only.c_str());
}

void dns_lookup::tick() {
  if (channel_)
    ares_process_fd(channel_, ARES_SOCKET_BAD, ARES_SOCKET_BAD);
}

void dns_lookup::socket_changed(int fd, bool read, bool write) {
  if (!read && !write) {
    if (const auto closing = sockets_.extract(fd))
      closing.mapped()->handle.release(); // c-ares closes it
    return;
  }
  auto& socket = sockets_[fd];
  if (!socket) {
    socket = std::make_shared<watched_socket>(io_);
    boost::system::error_code error;
    if (socket->handle.assign(fd, error))
      return finish({{}, error.message(), attempt_error::local_resources});
  }
  socket->read.wanted = read;
  socket->write.wanted = write;
  watch(socket, direction::read);
  watch(socket, direction::write);
}

void dns_lookup::watch(const std::shared_ptr<watched_socket>& socket,
                       direction way) {
  const bool read = way == direction::read;
  auto& interest = read ? socket->read : socket->write;
  if (!socket->handle.is_open() || !interest.wanted || interest.armed)
    return;
  interest.armed = true;
  socket->handle.async_wait(
      read ? descriptor::wait_read : descriptor::wait_write,
      [this, socket, way, read, &interest](boost::system::error_code error) {
        // The destructor releases every socket: if it is open, `this` is alive.
        if (error || !socket->handle.is_open())
          return;
        interest.armed = false;
        const int fd = socket->handle.native_handle();
        ares_process_fd(channel_, read ? fd : ARES_SOCKET_BAD,
                        read ? ARES_SOCKET_BAD : fd);
        watch(socket, way);
      });
}

// Posted, because a channel must not be destroyed inside its own callback.
void dns_lookup::finish(lookup_result result) {
  boost::asio::post(io_, [weak = weak_from_this(), found = std::move(result)] {
    if (const auto self = weak.lock(); self && self->done_)
      std::exchange(self->done_, nullptr)(found);
  });
}

} // namespace postrider::net::client
