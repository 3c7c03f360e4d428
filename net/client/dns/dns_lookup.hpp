#pragma once

#include "net/client/dns/lookup_result.hpp"
#include "net/name_server.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

struct ares_channeldata;

namespace postrider::net::client {

/// One c-ares lookup on the I/O loop: the hosts file, then A and AAAA queries.
/// Destroying it cancels it.
///
/// Each lookup has its own channel (about 75 KiB), because c-ares 1.18 cannot
/// cancel a single query, reads resolv.conf only once per channel, and sends
/// all queries of a channel from one source port, which eases spoofing.
class dns_lookup : public std::enable_shared_from_this<dns_lookup> {
public:
  using callback = std::function<void(const lookup_result&)>;

  /// `done` is posted to the loop at most once and may release this object.
  dns_lookup(boost::asio::io_context& io, callback done);
  ~dns_lookup();
  dns_lookup(const dns_lookup&) = delete;
  dns_lookup& operator=(const dns_lookup&) = delete;

  /// Queries `server`, or the servers in resolv.conf if there is none.
  void start(const std::string& name, const std::optional<name_server>& server,
             bool search_domains);
  /// Drives retransmissions and timeouts; call it several times a second.
  void tick();

private:
  struct watched_socket;
  enum class direction { read, write };

  int open_channel(const std::optional<name_server>& server,
                   bool search_domains);
  void socket_changed(int fd, bool read, bool write);
  void watch(const std::shared_ptr<watched_socket>& socket, direction way);
  void finish(lookup_result result);

  boost::asio::io_context& io_;
  callback done_;
  ares_channeldata* channel_ = nullptr;
  std::map<int, std::shared_ptr<watched_socket>> sockets_;
};

} // namespace postrider::net::client
