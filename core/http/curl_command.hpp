#pragma once

#include "core/http/header.hpp"

#include <span>
#include <string>
#include <string_view>

namespace postrider {

/// A command for any POSIX shell that sends this request. It is printable ASCII
/// whatever the input, so it is safe to paste into a terminal in any locale.
/// The body is piped in, since an argument cannot be large or hold NUL.
std::string curl_command(std::string_view method, std::string_view url,
                         std::span<const header> headers,
                         std::string_view body);

} // namespace postrider
