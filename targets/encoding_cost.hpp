#pragma once

#include "core/model.hpp"

#include <cstddef>

namespace postrider::targets {

/// What encoding and signing a request may take, known before it is done.
struct encoding_cost {
  /// About an upper bound of its bytes, without a body that is the payload.
  std::size_t memory = 0;
  /// Of the CPU, in bytes that could be hashed in the same time.
  std::size_t work = 0;

  /// Whether it takes too long for a thread that tenants share.
  bool is_slow() const { return work > (128 << 10); }
};

/// Of a request for one event, whose payload need not be loaded.
encoding_cost cost_of(const endpoint& to, const event_content& event,
                      std::size_t payload_size);
/// Of a request for a batch whose items are encoded.
encoding_cost batch_cost(const endpoint& to, std::size_t body_size);

} // namespace postrider::targets
