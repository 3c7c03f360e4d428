#include "store/queue/settler.hpp"

#include "core/failpoint.hpp"
#include "store/citus/workers.hpp"
#include "store/pg/pg.hpp"
#include "store/queue/settle_parameters.hpp"
#include "store/queue/settler_statements.hpp"

#include <algorithm>
#include <set>
#include <thread>
#include <utility>

namespace postrider::store {

namespace {

/// From this many failures on, `statements::settle` reports a success as an
/// operational event.
constexpr int failures_before_recovery = 4;

bool plain_success(const settlement& one) {
  return one.state == delivery_state::succeeded && one.sent
         && one.attempts < failures_before_recovery
         && one.then == settlement::step::none && !one.moved_from;
}

/// A failed attempt that only counts and moves the due time. The fourth failure
/// is an operational event, and a 401 or 403 is noted in the delivery.
bool plain_retry(const settlement& one) {
  return one.state == delivery_state::retrying && one.sent
         && one.attempts != failures_before_recovery - 1 && one.status != 401
         && one.status != 403 && !one.outside_schedule
         && one.then == settlement::step::none && !one.moved_from;
}

bool packable(const settlement& one) {
  return plain_success(one) && one.attempts == 0;
}

/// A pack of one saves nothing, and packs may need a statement of their own.
bool worth_packing(std::span<const settlement> batch) {
  constexpr std::size_t fewest = 200;
  if (batch.size() < fewest)
    return false;
  std::vector<std::pair<std::int64_t, std::int64_t>> keys;
  for (const auto& one : batch)
    if (packable(one))
      keys.emplace_back(one.endpoint, one.delivery >> packs::block_bits);
  std::ranges::sort(keys);
  const auto distinct = std::unique(keys.begin(), keys.end()) - keys.begin();
  return keys.size() >= fewest && distinct * 2 <= std::ssize(keys);
}

bool has_address(const settlement& one) {
  return one.location != 0;
}

pg::array addresses(std::span<const settlement> batch) {
  pg::array out{pg::type::tid};
  for (const auto& one : batch)
    out.tid(one.location);
  return out;
}

pg::connection::options settler_options() {
  return {.application_name = "postrider settler",
          .settings = statements::settler_settings()};
}

/// An outcome from before a failover still counts if its delivery survived.
database in_any_history(database where) {
  where.outlives_history = true;
  return where;
}

} // namespace

class settler::impl {
public:
  impl(database where, uuid node, std::string node_name, bool may_pack)
      : link_{in_any_history(std::move(where)), settler_options()},
        workers_{link_, settler_options()},
        node_{node},
        name_{std::move(node_name)},
        may_pack_{may_pack} {}

  /// If a later statement of a batch fails, the rerun misses what the earlier
  /// ones committed. Those outcomes are still reported as hits, once.
  settled settle(std::span<const settlement> batch) {
    if (batch.empty()) {
      distributed_ = link_.distributed(); // connects
      return {};
    }
    unreported_.insert(committed_.begin(), committed_.end());
    committed_.clear();
    std::this_thread::sleep_until(paused_until_);
    const auto began = clock::now();
    auto out = write_batch(batch);
    // On Citus each batch costs a statement per shard, so small ones are paced.
    if (batch.size() < large_batch && distributed_)
      paused_until_ = clock::now()
                      + std::min<clock::duration>(3 * (clock::now() - began),
                                                  longest_pause(batch.size()));
    committed_.clear();
    for (std::size_t i = 0; i < batch.size() && !unreported_.empty(); ++i)
      if (unreported_.erase({batch[i].delivery, batch[i].attempts}) > 0)
        out.hit[i] = true;
    return out;
  }

private:
  using clock = std::chrono::steady_clock;
  static constexpr std::size_t large_batch = 1'500;
  static std::chrono::milliseconds longest_pause(std::size_t outcomes) {
    return std::chrono::milliseconds{
        std::clamp<std::size_t>(outcomes, 150, 500)};
  }

  using writer = settled (impl::*)(std::span<const settlement>);
  using delivery_attempt = std::pair<std::int64_t, int>;

  settled write_batch(std::span<const settlement> batch) {
    if (!may_pack_ || !worth_packing(batch))
      return write_rows(batch);
    settled out{std::vector<bool>(batch.size(), false)};
    write_part(batch, out, &impl::write_rows,
               [&](std::size_t i) { return !packable(batch[i]); });
    write_part(batch, out, &impl::write_packs,
               [&](std::size_t i) { return packable(batch[i]); });
    // Those that have moved, or all while an older node runs.
    write_part(batch, out, &impl::write_rows, [&](std::size_t i) {
      return packable(batch[i]) && !out.hit[i];
    });
    return out;
  }

  /// Writes the outcomes whose indexes are `chosen`, and adds the result to
  /// `out`.
  template <class Predicate>
  void write_part(std::span<const settlement> batch, settled& out, writer how,
                  Predicate chosen) {
    std::vector<std::size_t> indexes;
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (chosen(i))
        indexes.push_back(i);
    if (indexes.empty())
      return;
    std::vector<settlement> part;
    if (indexes.size() < batch.size())
      for (const auto i : indexes)
        part.push_back(batch[i]);
    const auto done = (this->*how)(part.empty() ? batch : part);
    for (std::size_t i = 0; i < indexes.size(); ++i)
      out.hit[indexes[i]] = done.hit[i];
    out.gap_timeouts += done.gap_timeouts;
  }

  settled write_rows(std::span<const settlement> batch) {
    if (batch.empty())
      return {};
    if (link_.distributed())
      return write_on_citus(batch);
    if (!std::ranges::all_of(batch, plain_success))
      return write_any(batch);
    if (!addressable(batch))
      return write_by_key(batch);
    auto out = write_by_address(statements::settle_by_address, batch);
    // A row that was not at its address may only have moved.
    write_part(batch, out, &impl::write_by_key,
               [&](std::size_t i) { return !out.hit[i]; });
    return out;
  }

  settled write_any(std::span<const settlement> batch) {
    return write(statements::settle, parameters(batch, true), batch);
  }

  /// The coordinator gets what a worker cannot record or has missed. A worker
  /// that waited for a shard to move to it cannot see the copied rows.
  settled write_on_citus(std::span<const settlement> batch) {
    settled out{std::vector<bool>(batch.size(), false)};
    write_part(batch, out, &impl::write_on_worker, [&](std::size_t i) {
      return plain_success(batch[i]) || plain_retry(batch[i]);
    });
    write_part(batch, out, &impl::write_any,
               [&](std::size_t i) { return !out.hit[i]; });
    return out;
  }

  settled write_on_worker(std::span<const settlement> batch) {
    if (std::ranges::all_of(batch, plain_success))
      return write_by_key(batch);
    return write(statements::settle_on_worker, parameters(batch, true), batch);
  }

  /// Citus cannot find a row by its address.
  bool addressable(std::span<const settlement> batch) {
    return std::ranges::all_of(batch, has_address) && !link_.distributed();
  }

  settled write_packs(std::span<const settlement> batch) {
    return addressable(batch)
               ? write_by_address(statements::pack_by_address, batch)
               : write(statements::pack_by_key, parameters(batch, false),
                       batch);
  }

  settled write_by_address(const pg::statement& what,
                           std::span<const settlement> batch) {
    auto given = parameters(batch, false);
    given.add(addresses(batch));
    return write(what, given, batch);
  }

  settled write_by_key(std::span<const settlement> batch) {
    return write(statements::settle_succeeded, parameters(batch, false), batch);
  }

  pg::params parameters(std::span<const settlement> batch, bool full) const {
    pg::params given;
    given.id(node_).bytes(name_);
    add_settlements(given, batch, std::chrono::steady_clock::now(), full);
    return given;
  }

  settled write(const pg::statement& what, const pg::params& given,
                std::span<const settlement> batch) {
    settled out{std::vector<bool>(batch.size(), false)};
    for (const auto index : run(what, given).int8s(0, 0))
      if (index >= 0)
        out.hit[static_cast<std::size_t>(index)] = true;
      else
        ++out.gap_timeouts;
    for (std::size_t i = 0; i < batch.size(); ++i)
      if (out.hit[i])
        committed_.emplace_back(batch[i].delivery, batch[i].attempts);
    return out;
  }

  pg::rows run(const pg::statement& what, const pg::params& given) {
    POSTRIDER_IF_FAILS(
        "defect.unfenced",
        return link_.run({what.name, failpoint::altered(what.sql, ") is true",
                                                        ") is not null")},
                         given));
    // The other statements need no table that only the coordinator has.
    distributed_ = link_.distributed();
    return distributed_ && &what != &statements::settle
               ? workers_.run(what, given)
               : link_.run(what, given);
  }

  pg::connection link_;
  citus::workers workers_;
  uuid node_;
  std::string name_;
  bool may_pack_;
  bool distributed_ = false;
  clock::time_point paused_until_{};
  std::vector<delivery_attempt> committed_; ///< by the current call
  std::set<delivery_attempt> unreported_;   ///< by calls that then threw
};

settler::settler(database where, uuid node, std::string node_name,
                 bool may_pack)
    : impl_{std::make_unique<impl>(std::move(where), node, std::move(node_name),
                                   may_pack)} {}

settler::~settler() = default;

settled settler::settle(std::span<const settlement> batch) {
  return impl_->settle(batch);
}

} // namespace postrider::store
