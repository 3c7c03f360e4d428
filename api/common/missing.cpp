#include "api/common/missing.hpp"

#include "api/common/call.hpp"

namespace postrider::api {

problem no_endpoint() {
  return not_found("there is no such endpoint");
}

problem no_event() {
  return not_found("there is no such event");
}

problem no_delivery() {
  return not_found("there is no such delivery");
}

problem no_attempt() {
  return not_found("there is no such attempt");
}

problem no_tenant() {
  return not_found("there is no such tenant");
}

problem no_event_type() {
  return not_found("there is no such event type");
}

problem no_operation() {
  return not_found("there is no such operation");
}

} // namespace postrider::api
