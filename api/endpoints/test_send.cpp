#include "api/endpoints/test_send.hpp"

#include "api/common/list.hpp"
#include "core/health/outage.hpp"
#include "store/catalog/access/portal_refusal.hpp"
#include "targets/target.hpp"

namespace postrider::api {

namespace {

/// The detail of a fault of the platform describes the operator's network.
attempt_result for_customer(attempt_result result) {
  if (platform_fault_of(result) != bottleneck::none)
    result.detail = "the request failed because of a problem on our side";
  return result;
}

} // namespace

void send_test(const call_ptr& request, store::catalog& db, const uuid& id,
               const event_ptr& event, test_responder respond) {
  const auto aimed = store::find_sample_target(db, id);
  if (!aimed || !may_see(*request, *aimed->to))
    return answer(*request, no_endpoint());
  if (request->who.portal)
    if (const auto row = store::find_endpoint(db, id))
      store::refuse_if_operator_stopped(row->health, "test");
  sample_request what{aimed->to, event, {}};
  if (!targets::target_of(*what.to).is_usable(
          *what.to, std::chrono::floor<std::chrono::seconds>(
                        std::chrono::system_clock::now())))
    return answer(
        *request,
        problem{
            409, "unusable",
            "the endpoint's URL, secret or one of its headers is unusable"});
  what.row.id = aimed->number;
  what.row.sequence_offset = aimed->sequence_offset;
  what.row.partition = what.to->partition;
  what.row.event = event->id;
  const bool begun = request->on->engine.send_sample(
      what, [request, what,
             respond = std::move(respond)](const attempt_result& result) {
        if (result.error == attempt_error::cancelled && !result.status)
          return answer(*request,
                        try_again("draining", "this node is shutting down"));
        respond(*request, what,
                request->who.portal ? for_customer(result) : result);
      });
  if (!begun)
    answer(*request,
           try_again("overloaded", "too many test requests are in flight"));
}

} // namespace postrider::api
