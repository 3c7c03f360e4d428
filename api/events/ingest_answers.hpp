#pragma once

#include "api/common/call.hpp"
#include "api/events/event_body.hpp"

#include <optional>
#include <string>

namespace postrider::api {

/// The refusal that the engine's word on one event amounts to; nothing when
/// the event is stored.
std::optional<problem> refusal_of(const ingest_result& result,
                                  key_source source);

/// The refusal of the whole call; nothing when the results are there.
std::optional<problem> refusal_of(const ingest_answer& answer);

/// The `warnings` of an event that was stored although its payload is not what
/// its type's schema says; nothing without.
void write_warnings(json_writer& out, const ingest_result& result);

/// 201 or 200.
int status_of(const ingest_result& result);

/// Counts an event of the tenant. 429 when it has sent all that it may for now;
/// where there is a limit, the answer says what is left of it.
std::optional<problem> refuse_flood(call& request, const std::string& tenant);

} // namespace postrider::api
