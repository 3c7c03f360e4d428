#pragma once

#include "core/ingest.hpp"
#include "core/schema/payload_rules.hpp"
#include "store/catalog/query.hpp"

#include <optional>
#include <string_view>

namespace postrider::api {

/// Runs the validation of a call that had to wait for the schemas, so that it
/// does not hold up the query thread that read them. If empty, it runs there.
using resume_fn =
    std::function<void(const std::string& tenant, std::function<void()> job)>;

struct validating_ingest {
  std::function<void(std::vector<new_event>, ingest_callback, const resume_fn&)>
      submit;
  std::function<void()> invalidate; ///< drops the cached schemas
};

/// Validates payloads against their types' schemas and passes the accepted
/// events to `next`. One batch is validated against one version of each schema.
validating_ingest with_judged_events(ingest_fn next, query_fn query);

/// What is wrong with a payload, JSON or not.
std::optional<schema_mismatch> judge_payload(const payload_rules& rules,
                                             std::string_view payload,
                                             std::string_view content_type);

} // namespace postrider::api
