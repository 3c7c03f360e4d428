#pragma once

#include "api/openapi/shape.hpp"

/// Request bodies whose parser and route are in different files.
namespace postrider::api {

extern const shape new_event_body;
extern const shape endpoint_body;
extern const shape endpoint_change_body;
extern const shape secret_change_body;
extern const shape event_type_body;
extern const shape reason_body;
extern const shape replay_body;
extern const shape replay_filter_body; ///< `filter` of it
extern const shape event_replay_body;
extern const shape sample_body;

} // namespace postrider::api
