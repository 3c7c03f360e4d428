#include "cli/admin/first_key.hpp"

#include "api/auth/auth.hpp"
#include "core/crypto/signature.hpp"
#include "node/process/secret_file.hpp"
#include "store/catalog/access/api_keys.hpp"
#include "store/catalog/catalog.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace postrider::app {

namespace fs = std::filesystem;

bool make_first_key(const std::string& url, const fs::path& file) {
  store::catalog db{{url}};
  if (!store::list_api_keys(db, {.limit = 1}).rows.empty())
    return false;
  if (fs::exists(file))
    throw std::runtime_error{
        fmt::format("{} already exists, but the database has no API key: "
                    "choose another file or remove this one",
                    file.string())};
  // The file first: a key that nobody could read again would be good for ever.
  const auto key = api::fresh_key();
  write_secret_file(file, key);
  store::new_api_key wanted;
  wanted.digest = sha256(key);
  wanted.name = "first";
  wanted.what.may.add(scope::admin);
  try {
    if (store::create_first_api_key(db, wanted))
      return true;
  } catch (...) {
    fs::remove(file);
    throw;
  }
  fs::remove(file); // somebody else was faster
  return false;
}

} // namespace postrider::app
