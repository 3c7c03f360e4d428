#include "core/ordering/endpoint_turns.hpp"

#include <algorithm>
#include <span>
#include <tuple>

namespace postrider {

namespace {

constexpr std::size_t max_compared = 1024;
constexpr std::size_t min_compared_per_tenant = 64;

struct candidate {
  std::int64_t endpoint = 0;
  std::uint64_t progress = 0;
  std::size_t rank = 0; ///< within its tenant
};

/// Visits each item once, starting after `turn`, until `visit` returns false.
template <class Sorted, class Visit>
void visit_in_turn(const Sorted& all, typename Sorted::key_type turn,
                   Visit visit) {
  auto place = all.upper_bound(turn);
  for (auto left = all.size(); left > 0; --left, ++place) {
    if (place == all.end())
      place = all.begin();
    if (!visit(*place))
      return;
  }
}

} // namespace

void endpoint_turns::add(std::int64_t endpoint, std::uint64_t tenant) {
  const auto known = tenant_of_.find(endpoint);
  if (known != tenant_of_.end() && known->second == tenant)
    return;
  remove(endpoint);
  tenant_of_.emplace(endpoint, tenant);
  lanes_[tenant].endpoints.insert(endpoint);
}

void endpoint_turns::remove(std::int64_t endpoint) {
  const auto known = tenant_of_.extract(endpoint);
  if (!known)
    return;
  const auto own = lanes_.find(known.mapped());
  own->second.endpoints.erase(endpoint);
  if (own->second.endpoints.empty())
    lanes_.erase(own);
}

std::vector<std::int64_t>
endpoint_turns::next(const progress& progress_of) const {
  if (lanes_.empty())
    return {};
  const auto per_tenant =
      std::max(min_compared_per_tenant, max_compared / lanes_.size());
  std::vector<candidate> ready;
  visit_in_turn(lanes_, turn_, [&](const auto& tenant) {
    const auto first = ready.size();
    const lane& own = tenant.second;
    visit_in_turn(own.endpoints, own.turn, [&](std::int64_t endpoint) {
      if (const auto had = progress_of(endpoint))
        ready.push_back({endpoint, *had});
      return ready.size() - first < per_tenant;
    });
    const auto added = std::span{ready}.subspan(first);
    if (added.size() > 1)
      std::ranges::stable_sort(added, {}, &candidate::progress);
    for (std::size_t rank = 0; rank < added.size(); ++rank)
      added[rank].rank = rank;
    return ready.size() < max_compared;
  });
  std::ranges::stable_sort(ready, {}, [](const candidate& one) {
    return std::pair{one.rank, one.progress};
  });
  std::vector<std::int64_t> out(ready.size());
  std::ranges::transform(ready, out.begin(), &candidate::endpoint);
  return out;
}

void endpoint_turns::served(const std::vector<std::int64_t>& endpoints) {
  // What lies before a turn comes after the wrap, and is therefore later.
  std::vector<std::tuple<bool, std::uint64_t, bool, std::int64_t>> in_turn;
  for (const auto endpoint : endpoints)
    if (const auto known = tenant_of_.find(endpoint); known != tenant_of_.end())
      in_turn.emplace_back(known->second <= turn_, known->second,
                           endpoint <= lanes_.at(known->second).turn, endpoint);
  std::ranges::sort(in_turn);
  for (const auto& one : in_turn) {
    turn_ = std::get<1>(one);
    lanes_.at(turn_).turn = std::get<3>(one);
  }
}

} // namespace postrider
