#include "node/process/secret_file.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <stdexcept>

#include <fcntl.h>
#include <unistd.h>

namespace postrider::app {

namespace fs = std::filesystem;

void write_secret_file(const fs::path& name, const std::string& secret) {
  // Aside, and renamed when it is whole.
  const auto aside = fs::path{name.string() + ".new"};
  const int file =
      ::open(aside.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  const auto text = secret + "\n";
  const bool written = file >= 0
                       && ::write(file, text.data(), text.size())
                              == static_cast<ssize_t>(text.size())
                       && ::fsync(file) == 0;
  const int fault = errno;
  if (file >= 0)
    ::close(file);
  if (!written)
    throw std::runtime_error{fmt::format("cannot write {}: {}", aside.string(),
                                         std::strerror(fault))};
  fs::rename(aside, name);
}

} // namespace postrider::app
