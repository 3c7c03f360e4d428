#pragma once

#include "core/notifications/settings.hpp"

namespace postrider::store {

class session;

/// False if neither `advance_incidents` nor `announce_missed` has anything to
/// look at. Throws `error`.
bool may_have_announcements(session& link);

/// Follows `postrider.problem`: opens, escalates and ends incidents. Each
/// announcement is one operational event and one notice for the tenant's
/// contacts, committed with the incident's new stage.
///
/// Does nothing while another node is at it. Makes at most 1,000 announcements,
/// and returns true if more may be due. Throws `error`.
bool advance_incidents(session& link, const notification_settings& rules);

} // namespace postrider::store
