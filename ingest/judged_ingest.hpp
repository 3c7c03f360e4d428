#pragma once

#include "core/ingest.hpp"
#include "core/schema/payload_rules.hpp"
#include "store/catalog/query.hpp"

#include <optional>
#include <string_view>

namespace postrider::api {

struct validating_ingest {
  ingest_fn submit;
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
