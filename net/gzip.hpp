#pragma once

#include <string>
#include <string_view>

namespace postrider::net {

/// Compresses less than 4 GiB, favouring speed. Throws `std::bad_alloc`.
std::string gzip(std::string_view bytes);

} // namespace postrider::net
