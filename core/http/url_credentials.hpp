#pragma once

#include "core/http/receiver_auth.hpp"
#include "core/http/url.hpp"

#include <string>
#include <variant>

namespace postrider {

/// Removes `user:password@` from `text`, and returns it percent-decoded as
/// basic authentication; empty if there is none. It is removed even if it is
/// invalid, and no error quotes it. The rest of the URL is not checked.
std::variant<auth_members, url_fault> take_credentials(std::string& text);

} // namespace postrider
