#include "api/events/ingest_answers.hpp"

#include <cmath>

namespace postrider::api {

namespace {

fault fault_of(const schema_mismatch& found) {
  return {"/payload" + found.pointer, "schema_mismatch", found.detail,
          found.schema};
}

std::string text_of(double rate) {
  return std::to_string(std::max<std::int64_t>(std::llround(rate), 1));
}

/// In the form of draft-ietf-httpapi-ratelimit-headers.
std::vector<header> fields_of(const intake_limits::answer& of) {
  // Less than one a second is one in a longer window.
  const auto window = of.rate >= 1 ? 1 : std::llround(std::ceil(1 / of.rate));
  return {{"RateLimit-Policy",
           "\"ingest\";q=" + text_of(of.rate) + ";w=" + std::to_string(window)},
          {"RateLimit", "\"ingest\";r=" + std::to_string(of.left)
                            + ";t=" + std::to_string(of.full_in.count())}};
}

problem key_conflict(const std::string& field) {
  return {409,
          "event_id_conflict",
          "this " + field + " was used for a different event",
          {{'/' + field, "event_id_conflict", "belongs to another event"}}};
}

} // namespace

std::optional<problem> refusal_of(const ingest_result& result,
                                  key_source source) {
  using status = ingest_result::status;
  switch (result.what) {
  case status::accepted:
  case status::duplicate:
    return {};
  case status::key_conflict:
    if (source == key_source::header)
      return problem{422, "idempotency_key_reused",
                     "this Idempotency-Key was used for a different event"};
    return key_conflict(source == key_source::key ? "key" : "id");
  case status::unknown_tenant:
    return unknown_tenant();
  case status::not_one_receiver:
    if (result.unknown_endpoint > 0)
      return invalid_field(
          "/endpoint_ids/" + std::to_string(result.unknown_endpoint - 1),
          "unknown_endpoint",
          "is not an endpoint of the tenant, or is being deleted");
    return problem{
        422,
        "not_one_receiver",
        "this command matches no endpoint or more than one",
        {{"/type", "not_one_receiver", "must match exactly one endpoint"}}};
  case status::schema_mismatch: {
    const auto error = fault_of(*result.mismatch);
    return problem{422,
                   "schema_mismatch",
                   "the event was not stored"
                       + first_error_suffix(error.pointer, error.detail),
                   {error}};
  }
  case status::over_quota:
    return problem{
        429,
        "tenant_quota",
        result.monthly
            ? "the tenant has reached its monthly event quota (monthly_events)"
            : "the tenant has reached its daily payload quota (daily_bytes)",
        {},
        {{"Retry-After", std::to_string(result.wait.count())}}};
  case status::older_node:
    return problem{409, "upgrade_in_progress",
                   "endpoint_ids, immediate, deliver_at and expires_at cannot "
                   "be used until every node has been upgraded or stopped"};
  case status::deferred: // only for sources
    break;
  }
  return problem{};
}

void write_warnings(json_writer& out, const ingest_result& result) {
  if (!result.mismatch)
    return;
  out.key("warnings").begin_array();
  write_fault(out, fault_of(*result.mismatch));
  out.end_array();
}

std::optional<problem> refusal_of(const ingest_answer& answer) {
  using status = ingest_status;
  switch (answer.what) {
  case status::stored:
    return {};
  case status::overloaded:
    return try_again("overloaded", "the queue is full; nothing was stored. "
                                   "Retry later, with fewer requests at once");
  case status::unavailable:
    return try_again("storage_unavailable",
                     "retry with the same id or Idempotency-Key");
  case status::failed:
    return problem{500, "internal",
                   "a database statement failed and nothing was stored; the "
                   "node's log has the cause"};
  case status::too_costly:
    return problem{413, "payload_too_large",
                   "this batch has more deliveries than can be committed "
                   "within ingest.timeout; nothing was stored. Send fewer "
                   "events in each request"};
  case status::draining:
    return try_again("draining",
                     "this node is shutting down; nothing was stored");
  }
  return problem{};
}

int status_of(const ingest_result& result) {
  return result.what == ingest_result::status::duplicate ? 200 : 201;
}

std::optional<problem> refuse_flood(call& request, const std::string& tenant) {
  const auto got = request.on->engine.ingest->admit(tenant);
  if (got.rate > 0)
    request.also = fields_of(got);
  if (got.granted)
    return std::nullopt;
  const auto wait =
      std::to_string(std::max<std::int64_t>(got.next_in.count(), 1));
  return problem{429,
                 "rate_limited",
                 "the tenant has exceeded its rate limit (ingest_rate); other "
                 "tenants are not affected",
                 {},
                 {{"Retry-After", wait}}};
}

} // namespace postrider::api
