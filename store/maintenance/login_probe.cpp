#include "store/maintenance/login_probe.hpp"

#include "store/pg/link.hpp"

#include <exception>
#include <vector>

namespace postrider::store {

std::optional<std::string>
probe_logins(const database& where, std::span<const std::string_view> users) {
  try {
    std::vector<link> opened;
    opened.reserve(users.size());
    for (const auto user : users)
      opened.push_back(open_link(where, "postrider " + std::string{user}));
    return std::nullopt;
  } catch (const std::exception& refusal) {
    return refusal.what();
  }
}

} // namespace postrider::store
