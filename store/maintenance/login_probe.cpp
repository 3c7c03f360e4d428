#include "store/maintenance/login_probe.hpp"

#include "store/citus/workers.hpp"
#include "store/pg/link.hpp"

#include <exception>
#include <vector>

namespace postrider::store {

std::optional<login_refusal>
probe_logins(const database& where, std::span<const std::string_view> users) {
  try {
    std::vector<link> opened;
    opened.reserve(users.size());
    for (const auto user : users)
      opened.push_back(open_link(where, "postrider " + std::string{user}));
    if (!opened.empty() && opened.front().distributed)
      if (auto cause = citus::unavailable_workers(where); !cause.empty())
        return login_refusal{std::move(cause), true};
    return std::nullopt;
  } catch (const std::exception& refusal) {
    return login_refusal{refusal.what()};
  }
}

} // namespace postrider::store
