#pragma once

#include "net/byte_stream.hpp"
#include "net/client/dial.hpp"

#include <memory>
#include <vector>

namespace postrider::net::client {

/// The byte streams of one loop. Lives on the loop's thread.
class stream_set {
public:
  stream_set();
  ~stream_set();

  /// Dials directly, never through the proxy.
  std::shared_ptr<byte_stream> open(dial_tools tools, const url& where,
                                    std::shared_ptr<const endpoint_extras> as,
                                    steady::time_point deadline,
                                    std::weak_ptr<stream_handler> handler);
  void tick(steady::time_point now);
  void mark_outdated();
  void shut_down();
  bool empty() const { return streams_.empty(); }

private:
  class stream;
  std::vector<std::shared_ptr<stream>> streams_;
};

} // namespace postrider::net::client
