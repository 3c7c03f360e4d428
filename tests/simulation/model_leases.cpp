// The lease table (store/queue/leases.cpp), and what a change of hands means.
#include "core/supervision/caution.hpp"
#include "core/supervision/lease_spread.hpp"
#include "tests/simulation/model_database.hpp"

#include <algorithm>
#include <utility>

namespace postrider::testing {

using std::chrono::milliseconds;

namespace {

std::int64_t in_micros(milliseconds span) {
  return span.count() * 1'000;
}

} // namespace

store::heartbeat model_database::beat(const asker& by,
                                      const store::node_report& report) {
  tick();
  const auto how = report.how;
  std::erase_if(nodes_, [&](const auto& item) {
    return item.first != by.node
           && item.second.heartbeat < now() - 10 * in_micros(by.lease);
  });
  auto& me =
      nodes_.try_emplace(by.node, node_row{by.name, 0, now()}).first->second;
  me.heartbeat = now();
  me.standing = how;
  me.joining = report.joining;
  if (report.sweeps)
    expire_reservations(by);
  store::heartbeat out;
  out.partitions = static_cast<int>(leases_.size());
  for (std::size_t i = 0; i < leases_.size(); ++i) {
    auto& one = leases_[i];
    if (!one.name.empty() && one.owner == by.node) {
      if (how == store::standing::stalled)
        continue;
      one.expires = now() + in_micros(by.lease);
      if (one.taken < now() - in_micros(calm_after))
        one.crashes = one.suspect_crashes = 0;
      out.held.push_back(lease_of(static_cast<std::uint16_t>(i)));
    } else if (one.name.empty() || one.expires <= now()) {
      ++out.free;
    }
  }
  for (auto& one : reservations_)
    if (one.node == by.node && how != store::standing::stalled) {
      one.expires = now() + in_micros(by.lease);
      out.held.push_back({.partition = one.partition,
                          .epoch = one.epoch,
                          .handed_over = true});
    }
  for (const auto& [id, row] : nodes_)
    if (id != by.node && row.standing == store::standing::working
        && row.heartbeat > now() - in_micros(by.lease)) {
      ++out.live_nodes;
      out.rank += id < by.node;
      out.other_is_joining = out.other_is_joining || row.joining;
      auto& held = out.held_by_others.emplace_back();
      for (const auto& one : leases_)
        held += !one.name.empty() && one.owner == id && one.expires > now();
    }
  return out;
}

actors::lease_list model_database::acquire(const asker& by, int count) {
  tick();
  actors::lease_list out;
  const auto is_free = [&](const auto& one) {
    return one.name.empty() || (one.owner != by.node && one.expires <= now());
  };
  std::vector<std::uint16_t> free;
  for (std::uint16_t i = 0; i < leases_.size(); ++i)
    if (is_free(leases_[i]))
      free.push_back(i);
  for (const auto partition : spread_order(free, count)) {
    if (has_reserved(by, partition))
      continue;
    if (count-- <= 0)
      break;
    auto& one = leases_[partition];
    const bool expired = !one.name.empty();
    if (expired) {
      lost_by_expiry(by, partition, one.name, one.expires);
      blame(one);
    }
    give_to(partition, &by);
    ++one.epoch;
    one.expires = now() + in_micros(by.lease);
    one.taken = now();
    out.push_back(lease_of(partition));
    in_.rare("taken carefully", one.crashes >= careful_after);
    in_.rare("culprit", out.back().culprit != 0);
  }
  return out;
}

bool model_database::release(const asker& by,
                             const actors::release_list& given) {
  tick();
  for (const auto& release : given) {
    const auto& which = release.what;
    const auto is_its = [&](const reservation_row& one) {
      return one.node == by.node && one.partition == which.partition
             && one.epoch == which.epoch;
    };
    if (holds_lease(by, which.partition, which.epoch)) {
      const auto expires = leases_.at(which.partition).expires;
      give_to(which.partition, nullptr);
      if (!release.busy.empty()) {
        reservations_.push_back(
            {by.node, by.name, which.partition, which.epoch, {}, expires});
        in_.write(reservation_line{which.partition, by.name, in_.now(), true});
        in_.rare("handed over with requests in flight");
      }
    }
    if (release.busy.empty())
      end_reservations(is_its);
    for (auto& one : reservations_)
      if (is_its(one))
        one.scopes = release.busy;
  }
  return true;
}

bool model_database::has_reserved(const asker& by, std::uint16_t partition,
                                  std::optional<std::int64_t> epoch) const {
  return std::ranges::any_of(reservations_, [&](const auto& one) {
    return one.node == by.node && one.partition == partition
           && one.epoch == epoch.value_or(one.epoch);
  });
}

void model_database::end_reservations(
    const std::function<bool(const reservation_row&)>& which) {
  for (const auto& one : reservations_)
    if (which(one))
      in_.write(reservation_line{one.partition, one.name, in_.now(), false});
  std::erase_if(reservations_, which);
}

void model_database::expire_reservations(const asker& by) {
  const auto has_expired = [&](const reservation_row& one) {
    return one.node != by.node && one.expires <= now();
  };
  for (const auto& one : reservations_)
    if (has_expired(one))
      lost_by_expiry(by, one.partition, one.name, one.expires);
  end_reservations(has_expired);
}

bool model_database::mark(const asker& by, const store::lease& under,
                          std::int64_t delivery) {
  tick();
  if (!holds_lease(by, under.partition, under.epoch))
    return false;
  leases_.at(under.partition).handling = delivery;
  return true;
}

/// Its holder has not given it back.
void model_database::blame(lease_row& of) {
  ++of.crashes;
  if (of.handling == 0)
    return;
  of.suspect_crashes = of.handling == of.suspect ? of.suspect_crashes + 1 : 1;
  of.suspect = of.handling;
}

store::lease model_database::lease_of(std::uint16_t partition) const {
  const auto& one = leases_.at(partition);
  std::set<std::int64_t> reserved;
  for (const auto& former : reservations_)
    if (former.partition == partition && former.epoch < one.epoch)
      reserved.insert(former.scopes.begin(), former.scopes.end());
  return {partition,   one.epoch,
          one.crashes, one.suspect_crashes >= culprit_after ? one.suspect : 0,
          0,           {reserved.begin(), reserved.end()}};
}

bool model_database::leave(const asker& by) {
  tick();
  for (std::size_t i = 0; i < leases_.size(); ++i)
    if (!leases_[i].name.empty() && leases_[i].owner == by.node)
      give_to(static_cast<std::uint16_t>(i), nullptr);
  end_reservations([&](const auto& one) { return one.node == by.node; });
  nodes_.erase(by.node);
  return true;
}

store::node_changes model_database::watch(const asker& by) {
  tick();
  const auto me = nodes_.find(by.node);
  if (me == nodes_.end())
    return {};
  auto digest = std::ssize(nodes_) + 10 * std::ssize(reservations_);
  for (const auto& one : leases_)
    digest += 10'000 * one.epoch + (one.name.empty() ? 100 : 0);
  return {true, std::exchange(me->second.digest, digest) != digest};
}

void model_database::was_in_trouble(const std::string& node, nanos from,
                                    nanos upto) {
  troubles_.push_back({node, from, upto});
}

void model_database::was_away(nanos from, nanos upto) {
  outages_.emplace_back(from, upto);
}

void model_database::begins_anew(const uuid& node) {
  tick();
  if (const auto place = nodes_.find(node); place != nodes_.end())
    place->second.since = now();
}

bool model_database::holds_lease(const asker& by, std::uint16_t partition,
                                 std::int64_t epoch) const {
  const auto& one = leases_.at(partition);
  return !one.name.empty() && one.owner == by.node && one.epoch == epoch;
}

void model_database::give_to(std::uint16_t partition, const asker* to) {
  auto& one = leases_.at(partition);
  one.owner = to ? to->node : uuid{};
  one.name = to ? to->name : "";
  one.handling = 0;
  in_.write(fence_line{partition, one.name, in_.now()});
  in_.seen.note(in_.now(), to ? "lease taken" : "lease released", partition,
                one.epoch);
  in_.seen.say(in_.now(), "  of partition " + std::to_string(partition) + " by "
                              + (to ? to->name : "nobody"));
}

/// Whether a trouble of its own and outages together left it no time to renew.
bool model_database::kept_away(const std::string& node, nanos from, nanos upto,
                               nanos beats) const {
  std::vector<std::pair<nanos, nanos>> all = outages_;
  bool own = false;
  for (const auto& one : troubles_)
    if (one.node == node && one.upto > from && one.from < upto) {
      all.emplace_back(one.from, one.upto);
      own = true;
    }
  std::ranges::sort(all);
  auto free_since = from;
  nanos longest{0};
  for (const auto& [begin, end] : all) {
    longest = std::max(longest, std::min(begin, upto) - free_since);
    free_since = std::max(free_since, end);
  }
  return own && std::max(longest, upto - free_since) < beats;
}

/// What was in flight goes out again. That is unavoidable where the owner was
/// hindered by something of its own, and is not where it only waited for the
/// database as everybody did.
void model_database::lost_by_expiry(const asker& to, std::uint16_t partition,
                                    const std::string& holder,
                                    std::int64_t expired) {
  const nanos moment{in_.now()};
  const auto lease = in_.playing.lease;
  // What was too short for that can only have kept it from coming back in time
  // after an outage.
  const auto beats = in_.playing.heartbeat * 2;
  const bool hindered = std::ranges::any_of(troubles_, [&](const trouble& one) {
    const bool enough = one.upto - one.from + beats >= lease;
    return one.node == holder
           && one.upto + (enough ? nanos{lease} : nanos{beats}) >= moment;
  });
  // Since the last time that it was renewed.
  const auto renewed =
      moment - std::chrono::microseconds{now() - expired} - nanos{lease};
  const bool bridged = kept_away(holder, renewed, moment, beats);
  in_.rare("cut off between two outages", bridged && !hindered);
  // It can't know that there was an outage, nor who is about to come back.
  const bool newcomer = nodes_.at(to.node).since > now() - in_micros(lease / 4);
  const bool excused = hindered || bridged || newcomer;
  in_.rare("lease taken by a newcomer after an outage",
           newcomer && !hindered && !bridged);
  if (excused)
    in_.write(mark_line{"pause", holder, (moment - 2 * lease).count(),
                        (moment + lease).count(), 0});
  in_.rare(excused ? "lease lost" : "lease lost with the database");
  for (const auto& row : table_.look().rows)
    if (row.partition == partition) {
      in_.rare("takeover with work open");
      break;
    }
}

} // namespace postrider::testing
