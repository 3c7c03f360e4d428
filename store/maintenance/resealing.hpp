#pragma once

#include "core/crypto/secret_box.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace postrider::store {

/// What the live secrets of endpoints and sources, and the answers that
/// are kept for repeated calls, are sealed with.
struct sealing_key {
  std::string id;           ///< 8 hexadecimal digits, the first of its SHA-256
  std::int64_t secrets = 0; ///< live ones under it
  std::int64_t answers = 0; ///< the same, where the key is at hand
  bool at_hand = false;
  bool seals = false; ///< the first of those at hand
};
/// Every key at hand in its order, then those that are missing. Throws
/// `error`.
std::vector<sealing_key> sealing_keys(const std::string& url,
                                      const secret_box& box);

/// Brings everything that is sealed under the first master key, in steps of a
/// short transaction each. What it has done stays done: it may be killed and
/// started anew, beside running nodes, which read either. Throws `error`.
class resealer {
public:
  resealer(const std::string& url, secret_box box);
  ~resealer();

  struct outcome {
    std::int64_t resealed = 0;
    /// Secrets whose key is missing, or that are damaged. Such an answer is
    /// passed over: it ends within a day by itself.
    std::int64_t unreadable = 0;
    bool over = false; ///< the last ones were looked at
  };
  /// Deals with the next ones, at most `limit`. What another transaction holds
  /// is left out: begin again until nothing is left.
  outcome step(int limit);
  /// From the first one on again.
  void begin_again();

private:
  class impl;
  std::unique_ptr<impl> impl_;
};

} // namespace postrider::store
