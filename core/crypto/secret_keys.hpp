#pragma once

#include "core/crypto/secret_box.hpp"

#include <memory>
#include <mutex>
#include <utility>

namespace postrider {

/// The master keys in force, which may be exchanged while others use them.
/// Thread-safe.
class secret_keys {
public:
  /// Nothing before the first `use`.
  std::shared_ptr<const secret_box> now() const {
    const std::lock_guard lock{mutex_};
    return box_;
  }
  void use(secret_box fresh) {
    auto made = std::make_shared<const secret_box>(std::move(fresh));
    const std::lock_guard lock{mutex_};
    box_ = std::move(made);
  }

private:
  mutable std::mutex mutex_;
  std::shared_ptr<const secret_box> box_;
};

} // namespace postrider
