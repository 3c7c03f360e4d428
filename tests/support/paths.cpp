#include "tests/support/paths.hpp"

#include <cstdlib>
#include <sstream>

#include <unistd.h>

namespace postrider::testing {

namespace {

std::string below(std::string folder, std::string_view relative) {
  if (!relative.empty())
    folder.append("/").append(relative);
  return folder;
}

} // namespace

std::string source_path(std::string_view relative) {
  return below(POSTRIDER_SOURCE, relative);
}

std::string build_path(std::string_view relative) {
  return below(POSTRIDER_BUILD, relative);
}

std::string plain_build_path(std::string_view relative) {
  return below(POSTRIDER_PLAIN_BUILD, relative);
}

const std::string& postrider_binary() {
  static const std::string path = build_path("app/postrider");
  return path;
}

std::string tool_path(std::string_view name) {
  const char* path = std::getenv("PATH");
  std::istringstream folders{source_path("build/tools") + ":"
                             + (path != nullptr ? path : "") + ":/usr/sbin"};
  for (std::string folder; std::getline(folders, folder, ':');) {
    auto program = below(folder, name);
    if (::access(program.c_str(), X_OK) == 0)
      return program;
  }
  return {};
}

} // namespace postrider::testing
