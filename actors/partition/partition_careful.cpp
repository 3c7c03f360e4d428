#include "actors/partition/partition_state.hpp"
#include "core/supervision/caution.hpp"

#include <utility>

// A partition that was taken over from one crashed holder after the other (see
// core/supervision/caution.hpp).

namespace postrider::actors {

using namespace std::chrono;

namespace {

constexpr milliseconds until_its_turn{5};
constexpr seconds mark_within{5};

} // namespace

void partition_state::pump_carefully() {
  if (poison.is_marking())
    return;
  if (attempts.is_running(poison.suspect()) && now() < poison.suspect_until()) {
    pump_in(poison.suspect_until() - now());
    return;
  }
  end_turn();
  if (draining || now() >= good_until || !restart.entered())
    return;
  if (waiting.waiting() > 0
      && !options.flights->take_turn(options.lease.partition)) {
    pump_in(until_its_turn);
    return;
  }
  if (const auto next = waiting.take())
    mark(*next);
  else
    end_turn();
  ask_for_tokens();
}

void partition_state::end_turn() {
  poison.clear_suspect();
  options.flights->give_turn(options.lease.partition);
  if (waiting.waiting() == 0)
    clear_record();
}

/// Nothing is handled: who crashes now was not the one on record.
void partition_state::clear_record() {
  if (poison.take_mark())
    self->request(with.leases, mark_within, atom::mark_v, options.lease,
                  std::int64_t{0})
        .then([](bool) {}, [](const caf::error&) {});
}

void partition_state::mark(const delivery& row) {
  poison.begin_marking();
  self->request(with.leases, mark_within, atom::mark_v, options.lease, row.id)
      .then(
          [this, row](bool ours) {
            poison.end_marking();
            if (ours)
              return begin_marked(row);
            waiting.put_back(row);
            options.flights->give_turn(options.lease.partition);
          },
          [this, row](const caf::error&) {
            poison.end_marking();
            waiting.put_back(row);
            options.flights->give_turn(options.lease.partition);
            pump_in(options.defer);
          });
}

void partition_state::begin_marked(const delivery& row) {
  if (draining || shut_out(attempts.at(row.id).what)) {
    drop(row.id);
    end_turn();
    report_if_drained();
    return;
  }
  poison.watch(row.id, now());
  http_job_list jobs;
  bool more = false;
  if (now() < good_until)
    more = begin(row, jobs);
  else
    waiting.put_back(row);
  handling = 0;
  if (!jobs.empty())
    self->send(with.worker, atom::attempt_v, std::move(jobs));
  if (more)
    pump();
  else
    end_turn();
}

} // namespace postrider::actors
