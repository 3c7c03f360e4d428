#include "net/client/pooled_connection.hpp"

#include "net/client/pool.hpp"

#include <utility>

namespace postrider::net::client {

pooled_connection::pooled_connection(pool& owner, http_client_settings settings,
                                     std::span<char> scratch, origin where,
                                     transport link)
    : owner_{owner},
      settings_{std::move(settings)},
      scratch_{scratch},
      where_{std::move(where)},
      link_{std::move(link)} {}

void pooled_connection::close() {
  if (!std::exchange(closed_, true))
    owner_.tells_no_more(*this);
  link_.close();
}

} // namespace postrider::net::client
