#pragma once

#include "store/catalog/endpoints/health_view.hpp"
#include "store/error.hpp"

#include <string>

namespace postrider::store {

/// A portal token was about to do what only an API key may; nothing changed.
class portal_refusal : public error {
public:
  explicit portal_refusal(const std::string& cause)
      : error{kind::conflict, cause, error_class::other, remedy::refuse,
              "42501"} {}
};

/// Throws it if an operator has disabled the endpoint. `verb` is the action.
inline void refuse_if_operator_disabled(const health_view& health,
                                        const std::string& verb) {
  if (health.state == health_state::disabled && health.origin == "operator")
    throw portal_refusal{"an operator disabled this endpoint, so a portal link "
                         "cannot "
                         + verb + " it"};
}

inline void refuse_if_operator_paused(const health_view& health,
                                      const std::string& verb) {
  if (health.paused && !health.paused_by_portal)
    throw portal_refusal{"an operator paused this endpoint, so a portal link "
                         "cannot "
                         + verb + " it"};
}

inline void refuse_if_operator_stopped(const health_view& health,
                                       const std::string& verb) {
  refuse_if_operator_disabled(health, verb);
  refuse_if_operator_paused(health, verb);
}

} // namespace postrider::store
