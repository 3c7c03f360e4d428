#pragma once

#include <filesystem>
#include <string>

namespace postrider::app {

/// Where the database at `url` has no key of the API yet, makes one that is
/// good for everything and writes it to `file`, which must not be there; false
/// where it has some. Throws `std::runtime_error` and `store::error`.
bool make_first_key(const std::string& url, const std::filesystem::path& file);

} // namespace postrider::app
