#include "api/common/missing.hpp"

#include "api/common/call.hpp"

namespace postrider::api {

problem no_endpoint() {
  return not_found("endpoint not found");
}

problem no_event() {
  return not_found("event not found");
}

problem no_delivery() {
  return not_found("delivery not found");
}

problem no_attempt() {
  return not_found("attempt not found");
}

problem no_tenant() {
  return not_found("tenant not found");
}

problem no_event_type() {
  return not_found("event type not found");
}

problem no_operation() {
  return not_found("operation not found");
}

} // namespace postrider::api
