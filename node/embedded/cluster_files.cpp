#include "node/embedded/cluster_files.hpp"

#include "node/process/child.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <deque>
#include <fstream>
#include <stdexcept>
#include <vector>

#include <unistd.h>

namespace postrider::app {

namespace fs = std::filesystem;

namespace {

const fs::path versions = "/usr/lib/postgresql";

bool complete(const fs::path& programs) {
  std::error_code ignored; // PATH may hold a folder that we cannot enter
  return fs::exists(programs / "initdb", ignored)
         && fs::exists(programs / "postgres", ignored);
}

/// The newest version in Debian's layout.
std::optional<fs::path> newest() {
  int best = 0;
  std::error_code ignored;
  for (const auto& one : fs::directory_iterator{versions, ignored}) {
    const int version = std::atoi(one.path().filename().c_str());
    if (version > best && complete(one.path() / "bin"))
      best = version;
  }
  if (best > 0)
    return versions / std::to_string(best) / "bin";
  return std::nullopt;
}

/// The first line that the program prints; empty if it is missing or fails.
std::string first_line_of(const fs::path& program, const std::string& option) {
  if (::access(program.c_str(), X_OK) != 0)
    return {};
  const auto done = run({{program.string(), option}});
  return done.status == 0 ? done.output.substr(0, done.output.find('\n')) : "";
}

/// Any version will do when `version` is empty.
bool usable(const fs::path& programs, const std::string& version) {
  if (!programs.is_absolute() || !complete(programs))
    return false;
  if (version.empty())
    return true;
  // Such as "postgres (PostgreSQL) 17.2".
  const auto said = first_line_of(programs / "postgres", "--version");
  const auto at = said.find(") ");
  return at != said.npos && std::to_string(std::atoi(&said[at + 2])) == version;
}

/// A folder of PATH, or the one that a `pg_config` in PATH names.
std::optional<fs::path> through_path(const std::string& version) {
  const char* path = std::getenv("PATH");
  std::string_view left = path ? path : "";
  while (!left.empty()) {
    const auto end = std::min(left.find(':'), left.size());
    const fs::path folder{left.substr(0, end)};
    left.remove_prefix(std::min(end + 1, left.size()));
    if (!folder.is_absolute())
      continue;
    if (usable(folder, version))
      return folder;
    const fs::path named = first_line_of(folder / "pg_config", "--bindir");
    if (usable(named, version))
      return named;
  }
  return std::nullopt;
}

} // namespace

fs::path find_postgres_programs(const fs::path& cluster) {
  std::string version;
  if (std::ifstream file{cluster / "PG_VERSION"}; file >> version) {
    const auto own = versions / version / "bin";
    if (complete(own))
      return own;
  } else if (auto found = newest()) {
    return *found;
  }
  if (auto found = through_path(version))
    return *found;
  if (version.empty())
    throw std::runtime_error{
        "PostgreSQL is not installed: apt-get install postgresql, or add the "
        "directory of initdb to PATH"};
  throw std::runtime_error{fmt::format(
      "{0} was created by PostgreSQL {1}, which is not installed: apt-get "
      "install postgresql-{1}, or add the directory of its initdb to PATH",
      cluster.string(), version)};
}

std::optional<postmaster_file> read_postmaster_file(const fs::path& cluster) {
  std::ifstream file{cluster / "postmaster.pid"};
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);)
    lines.push_back(line);
  if (lines.empty())
    return std::nullopt;
  // The eighth line is the server's word on its own state.
  return postmaster_file{static_cast<pid_t>(std::atol(lines[0].c_str())),
                         lines.size() >= 8 && lines[7].starts_with("ready")};
}

bool serves_cluster(pid_t pid, const fs::path& cluster) {
  if (pid <= 0)
    return false;
  std::error_code fault;
  const auto process = fs::path{"/proc"} / std::to_string(pid);
  std::string name;
  std::ifstream{process / "comm"} >> name;
  return name == "postgres" && fs::equivalent(process / "cwd", cluster, fault)
         && !fault;
}

std::string last_lines(const fs::path& file, std::size_t count) {
  std::ifstream stream{file};
  std::deque<std::string> kept;
  for (std::string line; std::getline(stream, line);) {
    kept.push_back(line);
    if (kept.size() > count)
      kept.pop_front();
  }
  std::string text;
  for (const auto& line : kept)
    text.append("  ").append(line).append("\n");
  return text;
}

} // namespace postrider::app
