#pragma once

#include "api/ports.hpp"
#include "core/schema/payload_rules.hpp"

#include <optional>
#include <string_view>

namespace postrider::api {

/// An engine that judges the payloads of events by the schemas of their types
/// before it takes them, whoever brings them: a refused one comes back as
/// `schema_mismatch` beside the others' results. All events of a call are
/// judged by the same versions.
ports with_judged_events(ports engine);

/// What is wrong with a payload, JSON or not.
std::optional<schema_mismatch> judge_payload(const payload_rules& rules,
                                             std::string_view payload,
                                             std::string_view content_type);

} // namespace postrider::api
