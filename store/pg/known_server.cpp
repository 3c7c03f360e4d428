#include "store/database.hpp"

#include <fmt/core.h>

namespace postrider::store {

std::string known_server::judge(const server_identity& found) {
  const std::lock_guard lock{mutex_};
  if (seen_ && seen_->system != found.system)
    return fmt::format("the database cluster changed (now {}, was {}); restart "
                       "the node if this is intended",
                       found.system, seen_->system);
  if (seen_ && found.timeline < seen_->timeline)
    return fmt::format("the server is a stale primary: it is on timeline {}, "
                       "and a standby was promoted to timeline {}",
                       found.timeline, seen_->timeline);
  seen_ = found;
  return {};
}

bool known_server::overtaken(std::uint32_t timeline) const {
  const std::lock_guard lock{mutex_};
  return seen_ && timeline != 0 && timeline < seen_->timeline;
}

} // namespace postrider::store
