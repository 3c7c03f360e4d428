#include "actors/settle/tally_board.hpp"

#include <algorithm>
#include <utility>

namespace postrider::actors {

namespace {

tally::kind kind_of(const store::settlement& one) {
  switch (one.state) {
  case delivery_state::succeeded:
    return tally::succeeded;
  case delivery_state::cancelled:
    return tally::cancelled;
  case delivery_state::failed:
    return tally::failed;
  default:
    return tally::retried;
  }
}

bool is_ended(const store::settlement& one) {
  return one.state != delivery_state::retrying
         && one.state != delivery_state::held;
}

} // namespace

void tally_board::add(const settlement_list& written, const id_list& fenced) {
  const std::lock_guard lock{mutex_};
  for (const auto& one : written) {
    if (!one.sent && !is_ended(one))
      continue; // a deferral
    if (std::ranges::find(fenced, one.delivery) != fenced.end())
      continue;
    auto& of = fresh_[one.endpoint];
    of.add(kind_of(one));
    if (one.sent)
      of.add(one.duration);
    else if (one.reason == end_reason::expired)
      of.add_expired();
  }
}

tally_board::tallies tally_board::take() {
  const std::lock_guard lock{mutex_};
  return std::exchange(fresh_, {});
}

} // namespace postrider::actors
