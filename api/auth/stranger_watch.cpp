#include "api/auth/stranger_watch.hpp"

namespace postrider::api {

std::chrono::seconds stranger_watch::note(std::string_view address,
                                          clock::time_point now) {
  const std::lock_guard lock{mutex_};
  if (by_address_.size() >= most_addresses)
    by_address_.clear();
  auto& seen = by_address_[std::string{address}];
  if (seen.count == 0 || now - seen.since >= span)
    seen = {now, 0};
  if (++seen.count <= most)
    return std::chrono::seconds{0};
  return std::chrono::ceil<std::chrono::seconds>(seen.since + span - now);
}

} // namespace postrider::api
