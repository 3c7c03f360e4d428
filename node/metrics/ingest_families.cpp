#include "node/metrics/families.hpp"

namespace postrider::app::metrics {

void add_ingest(page& to, const sources& from) {
  const auto& calls = from.calls;
  const auto& engine = from.engine.state();
  const auto& stores = engine.meters.ingest;
  constexpr auto accepted = "postrider_events_accepted_total";
  to.counter(accepted, "Events accepted over HTTP and stored by this node.",
             calls.accepted[0], {{"source", "api"}});
  to.counter(accepted, "", calls.accepted[1], {{"source", "batch"}});
  to.counter(accepted, "", calls.accepted[2], {{"source", "webhook"}});
  constexpr auto duplicate = "postrider_events_duplicate_total";
  to.counter(duplicate, "Duplicate events.", calls.duplicate_id,
             {{"reason", "id"}});
  to.counter(duplicate, "", calls.duplicate_key,
             {{"reason", "idempotency_key"}});
  for (std::size_t i = 0; i < api::refusal_codes.size(); ++i)
    to.counter("postrider_events_rejected_total",
               "Rejected events and ingest requests.", calls.refusals[i],
               {{"reason", std::string{api::refusal_codes[i]}}});
  to.counter("postrider_events_unmatched_total",
             "Accepted events that matched no endpoint.", calls.unmatched);
  to.counter("postrider_events_schema_warnings_total",
             "Accepted events whose payload failed schema validation.",
             calls.warned);
  to.counter("postrider_deliveries_created_total",
             "Deliveries created for events that this node accepted.",
             calls.created);
  to.histogram("postrider_event_payload_bytes", "Event payload size.",
               stores.payload, as_it_is);
  to.gauge("postrider_ingest_queue_length", "Events waiting to be committed.",
           static_cast<double>(engine.ingest_queue));
  to.gauge("postrider_ingest_commits_in_flight",
           "Event commits in flight; at most ingest.connections.",
           static_cast<double>(engine.ingests));
  to.gauge("postrider_ingest_queue_limit",
           "Ingest queue length at which requests are rejected.",
           static_cast<double>(from.limits().ingest_queue));
  to.histogram("postrider_ingest_batch_size", "Events per commit.",
               stores.batch, as_it_is);
  to.histogram("postrider_ingest_commit_duration_seconds",
               "Event commit duration.", stores.commit, nanoseconds);
}

} // namespace postrider::app::metrics
