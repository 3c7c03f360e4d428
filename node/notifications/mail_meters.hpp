#pragma once

#include "core/metering.hpp"

namespace postrider::app {

struct mail_meters {
  count sent;
  count failed; ///< attempts that will be repeated
  count rejected;
  count expired;
};

/// Of this process.
inline mail_meters mails_counted;

} // namespace postrider::app
