#pragma once

#include "core/notifications/digest.hpp"
#include "core/notifications/mime.hpp"
#include "core/portal/settings.hpp"

namespace postrider::mail {

/// Words the digest as text and HTML, with the platform's name, color and logo.
/// `link` is a pattern of link.hpp, or empty.
message compose(const digest& news, const mailbox& from,
                const portal_settings& brand, std::string_view link,
                std::chrono::sys_seconds now);

} // namespace postrider::mail
