#include "node/embedded/local_keys.hpp"

#include "config/secret.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/signature.hpp"
#include "node/process/secret_file.hpp"

#include <fmt/format.h>

#include <stdexcept>
#include <string>

namespace postrider::app {

namespace fs = std::filesystem;

namespace {

using decoder = std::optional<std::string> (*)(std::string_view, std::string&);

void use_file(const fs::path& name, const std::string& fresh, decoder decode,
              std::string& into) {
  if (!into.empty())
    return;
  if (!fs::exists(name))
    write_secret_file(name, fresh);
  const auto content =
      config::read_secret_file(name.string(), config::process_environment());
  if (!content.fault.empty())
    throw std::runtime_error{content.fault};
  if (const auto wrong = decode(content.text, into))
    throw std::runtime_error{fmt::format("{} {}", name.string(), *wrong)};
}

} // namespace

void use_local_keys(const fs::path& folder, config::config& into) {
  use_file(folder / "api.key", encode_hex(random_bytes(32)),
           config::read_api_key, into.api.key);
  use_file(folder / "secret.key", encode_base64(random_bytes(32)),
           config::read_secret_key, into.storage.secret_key);
}

} // namespace postrider::app
