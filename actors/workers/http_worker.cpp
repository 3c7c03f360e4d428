#include "actors/workers/http_worker.hpp"

#include "actors/supervision/metered.hpp"
#include "actors/workers/loop_unit.hpp"

#include <caf/actor_system.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <utility>

namespace postrider::actors {

namespace {

struct http_worker_state {
  static constexpr const char* name = "http_worker";

  explicit http_worker_state(
      metered_pointer<http_worker_actor, http_worker_state>) {}
};

void submit(targets::sender& senders, const std::shared_ptr<loop_unit>& unit,
            http_job_list& jobs) {
  std::vector<targets::attempt_job> out;
  out.reserve(jobs.size());
  for (auto& job : jobs)
    out.emplace_back(std::move(job.request)).done =
        [unit, to = std::move(job.reply_to)](attempt_result result) {
          unit->finished(*to, std::move(result));
        };
  senders.send(std::move(out));
}

http_worker_actor::behavior_type
http_worker(metered_pointer<http_worker_actor, http_worker_state> self,
            targets::dispatcher_ptr senders) {
  auto unit = std::make_shared<loop_unit>(self->system(), senders->loop());
  return {
      [senders, unit](atom::attempt, http_job_list& jobs) {
        submit(*senders, unit, jobs);
      },
  };
}

} // namespace

http_worker_actor spawn_http_worker(caf::actor_system& system,
                                    targets::dispatcher_ptr senders) {
  return system.spawn(http_worker, std::move(senders));
}

} // namespace postrider::actors
