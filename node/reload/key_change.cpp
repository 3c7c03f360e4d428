#include "node/reload/key_change.hpp"

#include "store/maintenance/inspection.hpp"
#include "store/secrets/sealing.hpp"

#include <stdexcept>

namespace postrider::app {

void judge_key_change(const config::config& running,
                      const config::config& wanted) {
  const auto& before = running.storage.secret_key;
  const auto& after = wanted.storage.secret_key;
  if (before == after || after.empty())
    return;
  const auto count = [&](const std::string& keys) {
    return store::count_sealed(wanted.storage.url, store::box_of(keys));
  };
  const auto then = count(after);
  if (then.foreign > 0 && then.foreign > count(before).foreign)
    throw std::runtime_error{store::describe(then)};
}

} // namespace postrider::app
