#pragma once

#include "core/notifications/mailbox.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace postrider::mail {

/// The Content-ID by which the HTML refers to `message::logo`.
inline constexpr std::string_view logo_id = "logo@postrider";

struct message {
  mailbox from;
  std::string to; ///< an address from `parse_mailbox`
  std::string subject;
  std::string id; ///< the Message-ID before its `@`: letters and digits
  std::chrono::sys_seconds date;
  std::string text; ///< UTF-8 with LF line endings
  std::string html;
  std::string logo; ///< a base64 `data:` URL, or empty
};

/// Makes any bytes one line of UTF-8. Line breaks, control characters and
/// overrides of the text direction become spaces.
std::string single_line(std::string_view text);

/// The message in RFC 5322 form: ASCII with CRLF, and no line over 998 bytes.
std::string encode(const message& mail);

} // namespace postrider::mail
