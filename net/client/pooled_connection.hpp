#pragma once

#include "net/client/dial.hpp"
#include "net/client/origin.hpp"
#include "net/client/transport.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <span>

namespace postrider::net::client {

class pool;

/// After writing about this much, a connection lets the loop serve the others.
inline constexpr std::size_t max_write_per_turn = 256 << 10;

/// An open connection of either protocol, as the pool sees it. Lives on the
/// loop's thread.
class pooled_connection
    : public std::enable_shared_from_this<pooled_connection> {
public:
  /// `scratch` is the loop's read buffer, used within one call only.
  pooled_connection(pool& owner, http_client_settings settings,
                    std::span<char> scratch, origin where, transport link);
  virtual ~pooled_connection() = default;
  pooled_connection(const pooled_connection&) = delete;
  pooled_connection& operator=(const pooled_connection&) = delete;

  /// The socket is readable or writable, or the peer has closed it.
  virtual void ready(bool ended) = 0;
  virtual bool idle() const = 0;
  /// Ends requests at their timeout, or when their lease is about to expire.
  /// Not called while idle.
  virtual void tick(steady::time_point now) = 0;
  /// Ends each request by the status it has or as cancelled, and closes.
  virtual void cancel() = 0;
  virtual void close();

  /// The socket, which `readiness` watches from now on.
  int take_over() { return link_.take_over(); }
  steady::time_point idle_since() const { return idle_since_; }
  steady::time_point born() const { return born_; }
  const origin& where() const { return where_; }
  /// Those under which it was opened.
  const http_client_settings& settings() const { return settings_; }

  route path;
  bool host_moved = false; ///< so it takes no further request

  std::size_t slot = 0;               ///< in the pool's table
  std::optional<std::uint32_t> place; ///< in the table of `readiness`

protected:
  pool& owner_;
  http_client_settings settings_;
  std::span<char> scratch_;
  origin where_;
  transport link_;
  steady::time_point born_ = steady::now();
  steady::time_point idle_since_ = born_;
  bool closed_ = false;
};
using pooled_ptr = std::shared_ptr<pooled_connection>;

} // namespace postrider::net::client
