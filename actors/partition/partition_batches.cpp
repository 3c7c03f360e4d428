#include "actors/partition/attempt_spans.hpp"
#include "actors/partition/partition_state.hpp"
#include "core/failpoint.hpp"
#include "core/ordering/batch_builder.hpp"
#include "targets/format.hpp"
#include "targets/http/batch.hpp"

#include <algorithm>
#include <utility>

// Starts the requests of endpoints with `batch`. The delivery that was taken
// from its queue leads: it has the ticket, the rate token and the place in
// flight. The others are its companions.

namespace postrider::actors {

using namespace std::chrono;

namespace {

/// Encodes the delivery, unless that was done while the batch was filling.
batch_builder::item item_of(open_attempt& open, const endpoint& to,
                            const batch_splitter& splitter) {
  const auto& what = open.what;
  if (open.batch.item.empty() || open.version != to.version) {
    POSTRIDER_FAILPOINT("partition.begin." + what.event->type);
    open.batch.item = targets::batch_item(to, what.row, *what.event);
    open.version = to.version;
  }
  return {what.row, open.batch.item.size(), splitter.current(open.batch.part),
          what.read_at, what.prefetch_mark};
}

} // namespace

void partition_state::begin_batch(guard& of, open_attempt& leader,
                                  http_job_list& jobs) {
  const auto row = leader.what.row;
  const auto& to = *leader.what.to;
  if (!opens(to))
    return waiting.put_back(row);
  if (of.running > 0 && of.splitter.is_narrowing(leader.batch.part))
    return postpone_batch(row, options.defer);
  auto limits = of.splitter.limits(*to.batch, leader.batch.part, now());
  // A probe risks the attempt of one delivery, and a crash is blamed on one.
  if (of.word.circuit_open || of.trying != 0 || poison.is_active(self->clock()))
    limits.max_events = 1;
  batch_builder batch{limits};
  batch.add(item_of(leader, to, of.splitter));
  batch_members members{&leader};
  std::vector<std::pair<std::int64_t, settlement_plan>> refused;
  const auto found = waiting.find_companions(row, [&](const delivery& next) {
    if (batch.is_full())
      return batch_fit::full;
    handling = next.id;
    auto& open = attempts.at(next.id);
    if (const auto end = refuse(open.what))
      refused.emplace_back(next.id, *end);
    else if (batch.add(item_of(open, to, of.splitter)))
      members.push_back(&open);
    else
      return batch_fit::no;
    return batch_fit::yes;
  });
  handling = row.id;
  if (const auto until = batch.wait_until();
      until && *until > now() && !found.keeps_others_waiting)
    return postpone_batch(row, *until - now());
  if (!tenant_lets(of, leader))
    return waiting.put_back(row);
  waiting.take_companions(row.endpoint, found);
  // No `leave_stream`: a follower must not conclude that all before them ended.
  for (const auto& [id, end] : refused) {
    settle_unsent(attempts.at(id).what, end);
    drop_companion(attempts.at(id));
  }
  send_batch(of, leader, std::move(members), jobs);
}

void partition_state::postpone_batch(const delivery& leader,
                                     nanoseconds at_most) {
  waiting.put_back(leader);
  waiting.await_companions(leader.endpoint);
  pump_in(at_most);
}

void partition_state::send_batch(guard& of, open_attempt& leader,
                                 batch_members members, http_job_list& jobs) {
  // This order also gives a retried batch the same body, and so the same id.
  std::ranges::sort(members, {}, [](const open_attempt* open) {
    return open->what.row.position();
  });
  std::vector<std::string_view> items;
  items.reserve(members.size());
  for (const auto* open : members)
    items.emplace_back(open->batch.item);
  const auto& to = *leader.what.to;
  const auto began = steady_clock::now();
  auto request = targets::encode_batch(
      {to, members.front()->what.row, options.around.wall_clock()}, items,
      options.wire);
  meters().signing.observe(steady_clock::now() - began);
  meters().signed_v1.add(to.keys.size());
  // Only in a header: a retry must have the same body.
  if (options.tracer)
    if (const auto first = start_spans(*options.tracer, members);
        !first.empty())
      request.headers.add("traceparent", first);
  leader.batch.bytes = request.body->size();
  start_request(of, leader, std::move(request), jobs);
  for (auto* open : members) {
    std::string{}.swap(open->batch.item);
    leader.batch.members.push_back(open->what.row.id);
    if (open != &leader)
      in_flight::join(*open, leader);
  }
}

void partition_state::drop_companion(const open_attempt& open) {
  const auto id = open.what.row.id;
  waiting.finish_companion(open.what.row.endpoint, open.what.row.stream);
  attempts.erase(id);
  restart.release(id);
}

} // namespace postrider::actors
