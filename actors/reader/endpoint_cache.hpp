#pragma once

#include "actors/messages.hpp"

#include <cstddef>
#include <map>
#include <span>
#include <unordered_map>
#include <vector>

namespace postrider::actors {

/// The endpoints that have traffic and the other members of their order groups,
/// kept fresh by version.
class endpoint_cache {
public:
  /// The version up to which changes are known; negative before the first
  /// answer.
  std::int64_t version() const noexcept { return version_; }

  endpoint_ptr find(std::int64_t id) const;
  /// Starts anew when it has grown past its bound; what is in use is loaded
  /// again. After `bytes_between_trims` were added, it drops the endpoints that
  /// nothing else holds, except the members of order groups.
  void trim();
  /// The endpoints of an order group; may include some that have left it.
  std::span<const std::int64_t> members(std::int64_t group) const;
  void add(const std::vector<endpoint_ptr>& loaded);

  /// Takes note of changes; returns those of cached endpoints by partition.
  std::map<std::uint16_t, std::vector<endpoint_ptr>>
  refresh(const endpoint_changes& news);

private:
  static constexpr std::size_t most = 20'000;
  static constexpr std::size_t bytes_between_trims = 32 << 20;

  struct entry {
    /// Whoever holds a copy hears of changes only while the entry exists.
    bool is_held() const;

    endpoint_ptr latest;
    std::vector<std::weak_ptr<const endpoint>> earlier;
  };

  void put(const endpoint_ptr& one);

  std::unordered_map<std::int64_t, entry> known_;
  std::unordered_map<std::int64_t, std::vector<std::int64_t>> groups_;
  std::int64_t version_ = -1;
  std::size_t added_bytes_ = 0;
};

} // namespace postrider::actors
