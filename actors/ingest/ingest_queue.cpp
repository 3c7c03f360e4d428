#include "actors/ingest/ingest_queue.hpp"

#include "core/large_payload.hpp"

#include <algorithm>
#include <queue>
#include <string_view>
#include <utility>
#include <vector>

namespace postrider::actors {

namespace {

using namespace std::chrono_literals;

/// No tenant id has it.
constexpr char large_lane_mark = '/';
/// A shorter wait is not reported as throttling.
constexpr auto noticeable_wait = 250ms;
/// More than that of 500 ordinary events.
constexpr auto long_weight = 3 * ingest_costs::short_commit / 2;
constexpr auto contest_lasts = 1s;

bool is_large_call(const ingest_call& call) {
  return call.count() == 1 && is_large_payload(call.bytes());
}

/// Adds the cost of writing the events themselves, in the same unit.
std::int64_t weight_of(const ingest_call& call) {
  return call.work
         + static_cast<std::int64_t>(3 * call.count() + call.bytes() / 1024);
}

/// A command cannot defer its filters. Its first try is bounded, so that its
/// lane is known to be expensive before it holds a connection for long.
bool may_be_slow_command(const ingest_call& call) {
  return call.count() == 1 && call.events().front().kind == event_kind::command
         && weight_of(call) <= long_weight && !is_large_call(call);
}

/// Four times the time that such work takes. So a lane with a backlog keeps a
/// part of a connection however many others wait.
time_point::duration pause_after(std::int64_t weight) {
  return weight * 64us;
}

} // namespace

bool ingest_queue::is_large(const ingest_batch& taken) {
  return !taken.empty() && is_large_call(*taken.front());
}

std::int64_t ingest_queue::work_of(const ingest_call& call) const {
  if (costs_.all_ordinary())
    return static_cast<std::int64_t>(call.count()) * ingest_costs::ordinary;
  std::int64_t sum = 0;
  for (const auto& event : call.events())
    sum += costs_.of(event.tenant);
  return sum;
}

std::string ingest_queue::lane_of(const ingest_call& call) const {
  const auto& events = call.events();
  if (events.empty())
    return {};
  const auto& first = events.front().tenant;
  if (is_large_call(call))
    return first + large_lane_mark;
  if (std::ranges::all_of(
          events, [&](const auto& event) { return event.tenant == first; }))
    return first;
  std::unordered_map<std::string_view, std::int64_t> work;
  std::pair<std::int64_t, std::string_view> most;
  for (const auto& event : events)
    most = std::max(
        most, {work[event.tenant] += costs_.of(event.tenant), event.tenant});
  return std::string{most.second};
}

ingest_batch ingest_queue::put(ingest_call_ptr call, std::size_t max_events) {
  call->lane = lane_of(*call);
  ingest_batch refused;
  if (!make_room(*call, max_events, refused)) {
    refused.push_back(std::move(call));
  } else {
    auto& to = lanes_[call->lane];
    for (auto* sum : {&to.held, &held_}) {
      sum->events += call->count();
      sum->bytes += call->bytes();
    }
    if (lanes_.size() > 1)
      contested_until_ = call->since() + contest_lasts;
    count_waiting(*call, true);
    to.waiting.push_back(std::move(call));
  }
  for (const auto& one : refused)
    note(*one, shared_resource::ingest_queue);
  return refused;
}

bool ingest_queue::make_room(const ingest_call& call, std::size_t max_events,
                             ingest_batch& refused) {
  const auto fits = [&](const load& beside) {
    return beside.events + call.count() <= max_events
           && beside.bytes < max_bytes;
  };
  if (fits(held_) && held_.bytes < max_bytes / 2)
    return true;
  const auto found = lanes_.find(call.lane);
  const auto own = found == lanes_.end() ? load{} : found->second.held;
  if (own.bytes >= max_bytes / 2 || !fits(own))
    return false;
  while (!fits(held_)) {
    const auto scarce = held_.bytes < max_bytes ? &load::events : &load::bytes;
    const auto largest = std::ranges::max_element(
        lanes_, {}, [&](const auto& one) { return one.second.held.*scarce; });
    auto& other = largest->second;
    if (other.held.*scarce
        <= own.*scarce + load{call.count(), call.bytes()}.*scarce)
      return false;
    // Calls that are being committed cannot make room, so they do not count.
    if (other.waiting.empty())
      return fits(
          {held_.events - other.held.events, held_.bytes - other.held.bytes});
    refused.push_back(std::move(other.waiting.back()));
    other.waiting.pop_back();
    count_waiting(*refused.back(), false);
    drop(largest, *refused.back());
  }
  return true;
}

std::size_t ingest_queue::events() const {
  return waiting_events_ + (committing_large_ || waiting_large_ == 0 ? 0 : 1);
}

bool ingest_queue::can_start(const lane& of, connection by,
                             time_point now) const {
  if (of.waiting.empty())
    return false;
  if (is_large_call(*of.waiting.front()))
    return by != connection::reserve && !committing_large_;
  if (by == connection::last_regular && now < contested_until_)
    return of.taken_work <= long_weight;
  return by != connection::reserve || of.taken == 0;
}

ingest_batch ingest_queue::take(connection by, std::size_t most,
                                time_point now) {
  using turn = std::pair<time_point, lane*>;
  const auto turn_of = [](lane& of) {
    return turn{std::max(of.next_turn, of.waiting.front()->since()), &of};
  };
  std::priority_queue<turn, std::vector<turn>, std::greater<>> turns;
  for (auto& [name, one] : lanes_)
    if (can_start(one, by, now))
      turns.push(turn_of(one));

  const auto shared_work =
      std::max(ingest_costs::short_commit, static_cast<std::int64_t>(most));
  ingest_batch out;
  load size;
  std::int64_t work = 0;
  const lane* first = nullptr;
  bool is_shared = by == connection::reserve;
  while (!turns.empty() && size.events < most) {
    auto& from = *turns.top().second;
    turns.pop();
    const auto next = from.waiting.front();
    next->work = work_of(*next);
    const bool goes_alone = next->alone() || is_large_call(*next);
    const bool would_share = is_shared || (first != nullptr && first != &from);
    const bool is_cheap =
        work + next->work
        <= (would_share ? shared_work : std::max(long_commit, shared_work));
    const bool fits = !goes_alone && size.events + next->count() <= most
                      && size.bytes + next->bytes() <= max_batch_bytes;
    if (out.empty() ? would_share && !is_cheap : !is_cheap || !fits)
      continue;
    first = out.empty() ? &from : first;
    is_shared = would_share;
    size = {size.events + next->count(), size.bytes + next->bytes()};
    work += next->work;
    start(from, now);
    out.push_back(next);
    if (goes_alone)
      break;
    if (!from.waiting.empty())
      turns.push(turn_of(from));
  }
  if (out.empty())
    return out;

  // Twice the budget, so that a slightly low estimate wastes nothing. A single
  // request has to be committed whole, but a source can offer fewer rows.
  auto& head = *out.front();
  if (is_shared || (head.alone() && head.count() > 1)
      || (out.size() == 1 && may_be_slow_command(head)))
    head.max_work = 2 * std::max(work, shared_work);
  else
    head.max_work = out.size() > 1 ? 2 * std::max(work, long_commit) : 0;
  return out;
}

void ingest_queue::start(lane& of, time_point now) {
  const auto& call = *of.waiting.front();
  // It has waited for its own lane's work, not only for the database.
  if (now - call.since() >= noticeable_wait && of.next_turn > call.since()
      && of.taken_work + weight_of(call) > long_weight)
    note(call, shared_resource::ingest_connections);
  count_waiting(call, false);
  committing_large_ = committing_large_ || is_large_call(call);
  ++of.taken;
  of.taken_work += weight_of(call);
  of.next_turn = now + pause_after(of.taken_work);
  of.waiting.pop_front();
}

void ingest_queue::release(const ingest_batch& taken) {
  committing_large_ = committing_large_ && !is_large(taken);
  for (const auto& call : taken) {
    const auto of = lanes_.find(call->lane);
    --of->second.taken;
    of->second.taken_work -= weight_of(*call);
    drop(of, *call);
  }
}

void ingest_queue::put_back(const ingest_batch& taken, time_point now) {
  for (auto at = taken.rbegin(); at != taken.rend(); ++at) {
    const auto& call = *at;
    if (call->answered()) {
      release({call});
      continue;
    }
    auto& to = lanes_.at(call->lane);
    --to.taken;
    to.taken_work -= weight_of(*call);
    call->work = work_of(*call);
    to.next_turn = now + pause_after(weight_of(*call));
    count_waiting(*call, true);
    to.waiting.push_front(call);
  }
}

ingest_batch ingest_queue::waiting() const {
  ingest_batch out;
  for (const auto& [name, one] : lanes_)
    out.insert(out.end(), one.waiting.begin(), one.waiting.end());
  return out;
}

void ingest_queue::count_waiting(const ingest_call& call, bool waits) {
  auto& sum = is_large_call(call) ? waiting_large_ : waiting_events_;
  sum = waits ? sum + call.count() : sum - call.count();
}

void ingest_queue::drop(lane_map::iterator of, const ingest_call& call) {
  for (auto* sum : {&of->second.held, &held_}) {
    sum->events -= call.count();
    sum->bytes -= call.bytes();
  }
  if (of->second.waiting.empty() && of->second.taken == 0)
    lanes_.erase(of);
}

void ingest_queue::note(const ingest_call& call, shared_resource resource) {
  throttled_.note(call.lane.substr(0, call.lane.find(large_lane_mark)),
                  resource);
}

} // namespace postrider::actors
