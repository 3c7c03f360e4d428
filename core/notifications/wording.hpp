#pragma once

#include "core/notifications/digest.hpp"

#include <string>
#include <string_view>

// What a mail says, as plain text. compose.hpp lays it out.
namespace postrider::mail {

struct notice_text {
  std::string headline;
  std::string happened; ///< what, and since when
  std::string kept;     ///< which events, and until when; may be empty
  std::string advice;   ///< what to do; may be empty
};
notice_text word_notice(const notice& one);

/// What tells the endpoint from others on its host, without its path.
std::string endpoint_details(const notice& one);

std::string digest_subject(const digest& news);

/// A user's text as one line of at most 80 characters.
std::string mail_label(std::string_view text);

} // namespace postrider::mail
