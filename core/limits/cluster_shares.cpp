#include "core/limits/cluster_shares.hpp"

#include "core/limits/fair_division.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace postrider {

namespace {

constexpr std::chrono::milliseconds shortest_measurement{200};
constexpr double usage_fades_in = 2;   // seconds
constexpr double backlog_fades_in = 5; // seconds
/// The part of a tenant's slots that may be idle while a node has a backlog.
constexpr double idle_allowed = 0.12;
/// The seconds for which a slot is idle on its way to a node and back.
constexpr double idle_per_loan = 0.4;

/// One limit of one tenant.
struct contested_limit {
  int amount = 0;
  std::vector<int> even; ///< by rank, as are the claims
  std::vector<tenant_claim::part> claims;

  contested_limit(int whole, std::size_t nodes, const std::string& tenant)
      : amount{whole},
        even{divide_fairly(whole, std::vector<int>(nodes),
                           first_node_of(tenant))} {
    for (const int part : even) // a node without a claim
      claims.push_back({0, part});
  }

  bool is_contested() const {
    for (std::size_t i = 0; i < even.size(); ++i)
      if (claims[i].wanted > even[i])
        return true;
    return false;
  }

  bool has_short_node_besides(std::size_t rank, int holding_at_least) const {
    for (std::size_t i = 0; i < claims.size(); ++i)
      if (i != rank && claims[i].wanted > claims[i].held
          && claims[i].held >= holding_at_least)
        return true;
    return false;
  }

  /// Moves a node's `share`, and the one that it has `planned`, towards its
  /// part. Returns whether the plan has changed.
  bool adjust(std::size_t rank, int& share, int& planned, std::size_t first,
              std::size_t turn) const {
    std::vector<int> wanted;
    int room = amount;
    int wanting = 0;
    for (std::size_t i = 0; i < claims.size(); ++i) {
      wanted.push_back(claims[i].wanted);
      wanting += claims[i].wanted > 0 ? 1 : 0;
      room -= i == rank ? 0 : std::clamp(claims[i].held, 0, amount);
    }
    if (wanting > amount)
      first += turn;
    const int part = is_contested() ? divide_fairly(amount, wanted, first)[rank]
                                    : even[rank];
    const int next = std::min(part, std::max(share, room));
    share = std::min(next, std::max(share, claims[rank].held));
    return std::exchange(planned, next) != next;
  }

  bool is_even(std::size_t rank, int share) const {
    return !is_contested() && share == even[rank]
           && claims[rank].held <= even[rank];
  }
};

} // namespace

cluster_shares::entry& cluster_shares::entry_of(const std::string& tenant) {
  const auto [at, is_new] = entries_.try_emplace(tenant);
  if (is_new) {
    auto& of = at->second;
    const auto even = [&](int amount) {
      return even_part(amount, division_.nodes, division_.rank, tenant);
    };
    of.share = {even(limits_->limits_of(tenant).max_in_flight),
                even(whole_rate)};
    of.planned = of.share;
    // Until it is measured, it may be needing all of that.
    of.claim = {tenant,
                {of.share.slots, of.share.slots},
                {of.share.rate, of.share.rate}};
  }
  return at->second;
}

void cluster_shares::measure(entry& of, const tenant_limits::usage& used,
                             double seconds) {
  const auto limits = limits_->limits_of(of.claim.tenant);
  const double kept = std::exp(-seconds / usage_fades_in);
  // A slot that has become free is kept for a while, unless another needs it.
  of.peak = std::max<double>(used.peak, of.other_is_short ? 0 : of.peak * kept);
  of.started = of.started * kept + used.started;
  of.allowed =
      of.allowed * kept + seconds * limits.rate * of.share.rate / whole_rate;
  of.seconds = of.seconds * kept + seconds;

  // One more than there are tells the others that it is short even with all.
  const int most = limits.max_in_flight + 1;
  of.more_slots = used.lacks_slots ? std::clamp(2 * of.more_slots, 1, most) : 0;
  const auto slots = used.lacks_slots
                         ? of.share.slots + of.more_slots
                         : static_cast<int>(std::ceil(of.peak - 0.2));
  of.claim.slots.wanted = std::min(slots, most);
  ration_idle_slots(of, used.occupied, seconds);
  double rate = 0;
  // Attempts that merely arrive together also find the small bucket empty.
  if (used.lacks_rate && of.started + 1 >= 0.85 * of.allowed)
    rate = 2 * of.share.rate + whole_rate / 40.0;
  else if (limits.rate > 0 && of.seconds > 0)
    rate = 1.25 * whole_rate * of.started / of.seconds / limits.rate;
  of.claim.rate.wanted = static_cast<int>(std::min<double>(rate, whole_rate));
}

/// Light traffic leaves its slots mostly idle. While another node has a
/// backlog, one that has used up its part of `idle_allowed` gives them back and
/// lets its work gather.
void cluster_shares::ration_idle_slots(entry& of, int occupied,
                                       double seconds) const {
  const double allowed = idle_allowed
                         * limits_->limits_of(of.claim.tenant).max_in_flight
                         / std::max(1, division_.nodes - 1);
  int& wanted = of.claim.slots.wanted;
  of.idle_debt -= allowed * seconds;
  of.others_full = std::lerp(of.other_is_full ? 1.0 : 0.0, of.others_full,
                             std::exp(-seconds / backlog_fades_in));
  if (of.other_is_short && of.others_full > 0.5) {
    of.idle_debt += std::max(0, of.share.slots - occupied) * seconds;
    if (of.idle_debt > 0) {
      wanted = std::min(wanted, occupied + static_cast<int>(allowed));
      of.more_slots = 0;
    }
    of.idle_debt += std::max(0, of.share.slots - wanted) * idle_per_loan;
  }
  of.idle_debt = std::clamp(of.idle_debt, 0.0, 1 + 2 * allowed);
}

tenant_claims cluster_shares::claims(time_point now) {
  // A shorter time could miss a partition that is waiting to ask again.
  if (now >= measured_at_ + shortest_measurement) {
    const std::chrono::duration<double> passed =
        now - std::exchange(measured_at_, now);
    auto usage = limits_->take_usage();
    for (const auto& [tenant, used] : usage)
      if ((used.lacks_slots || used.lacks_rate) && entries_.size() < max_claims)
        entry_of(tenant);
    for (auto& [tenant, of] : entries_)
      measure(of, usage[tenant], passed.count());
  }
  tenant_claims out;
  for (auto& [tenant, of] : entries_) {
    of.claim.slots.held = std::max(
        of.planned.slots, static_cast<int>(limits_->in_flight(tenant)));
    of.claim.rate.held = of.planned.rate;
    out.push_back(of.claim);
  }
  return out;
}

void cluster_shares::divide(const std::vector<tenant_claims>& others, int rank,
                            std::chrono::milliseconds clock) {
  const auto nodes = others.size() + 1;
  const auto own = static_cast<std::size_t>(rank);
  division_ = {static_cast<int>(nodes), rank, {}};
  std::map<std::string, std::pair<contested_limit, contested_limit>> all;
  const auto note = [&](std::size_t node, const tenant_claim& claim) {
    const auto& tenant = claim.tenant;
    auto at = all.find(tenant);
    if (at == all.end()) {
      const int slots = limits_->limits_of(tenant).max_in_flight;
      at = all.try_emplace(tenant, contested_limit{slots, nodes, tenant},
                           contested_limit{whole_rate, nodes, tenant})
               .first;
    }
    at->second.first.claims[node] = claim.slots;
    at->second.second.claims[node] = claim.rate;
  };
  for (std::size_t i = 0; i < others.size(); ++i)
    for (const auto& claim : others[i])
      note(i < own ? i : i + 1, claim);
  for (const auto& [tenant, limits] : all)
    if (limits.first.is_contested() || limits.second.is_contested())
      entry_of(tenant);

  has_news_ = false;
  const auto turn = static_cast<std::size_t>(clock / turn_length);
  for (auto at = entries_.begin(); at != entries_.end();) {
    auto& [tenant, of] = *at;
    note(own, of.claim);
    const auto& [slots, rate] = all.at(tenant);
    const auto first = first_node_of(tenant);
    has_news_ |=
        slots.adjust(own, of.share.slots, of.planned.slots, first, turn);
    has_news_ |= rate.adjust(own, of.share.rate, of.planned.rate, first, turn);
    of.other_is_short = slots.has_short_node_besides(own, 0);
    of.other_is_full = slots.has_short_node_besides(own, 1);
    if (of.idle_debt == 0 && slots.is_even(own, of.share.slots)
        && rate.is_even(own, of.share.rate)) {
      at = entries_.erase(at);
    } else {
      division_.uneven.emplace(tenant, of.share);
      ++at;
    }
  }
  limits_->divide(division_);
}

} // namespace postrider
