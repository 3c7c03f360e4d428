#include "tests/e2e/node_process.hpp"

#include "tests/support/eventually.hpp"
#include "tests/support/paths.hpp"

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>
#include <string_view>
#include <vector>

namespace postrider::testing {

namespace {

std::string temporary_file() {
  auto pattern =
      (std::filesystem::temp_directory_path() / "postrider-node-XXXXXX")
          .string();
  const int made = mkstemp(pattern.data());
  if (made < 0)
    throw std::runtime_error{"no temporary file for a node's log"};
  close(made);
  return pattern;
}

/// The number that follows `label` in a log; 0 if there is none.
std::uint16_t port_after(std::string_view label, const std::string& log) {
  const auto at = log.find(label);
  if (at == std::string::npos)
    return 0;
  return static_cast<std::uint16_t>(std::stoi(log.substr(at + label.size())));
}

} // namespace

node_process::node_process(std::map<std::string, std::string> settings,
                           std::vector<std::string> flags)
    : log_{temporary_file()} {
  std::string program = settings.erase(plain_node.first)
                            ? plain_build_path(POSTRIDER_NODE)
                            : build_path(POSTRIDER_NODE);
  if (!std::filesystem::exists(program))
    throw std::runtime_error{program + " is missing: build the preset release"};
  std::vector<std::string> environment;
  for (const auto& [name, value] : settings)
    environment.push_back(name.starts_with('$')
                              ? name.substr(1) + "=" + value
                              : "POSTRIDER_" + name + "=" + value);
  for (char** entry = environ; *entry; ++entry)
    environment.emplace_back(*entry);
  std::vector<char*> variables;
  for (auto& one : environment)
    variables.push_back(one.data());
  variables.push_back(nullptr);
  std::string verb = "serve";
  std::vector<char*> arguments{program.data(), verb.data()};
  for (auto& one : flags)
    arguments.push_back(one.data());
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDERR_FILENO, log_.c_str(),
                                   O_WRONLY | O_APPEND, 0600);
  posix_spawn_file_actions_adddup2(&files, STDERR_FILENO, STDOUT_FILENO);
  const int failed = posix_spawn(&pid_, program.c_str(), &files, nullptr,
                                 arguments.data(), variables.data());
  posix_spawn_file_actions_destroy(&files);
  if (failed)
    throw std::runtime_error{"could not start " + program};
  read_ports();
}

node_process::~node_process() {
  if (wait(std::chrono::milliseconds{0}) < 0) {
    signal(SIGKILL);
    waitpid(pid_, nullptr, 0);
  }
  std::filesystem::remove(log_);
}

void node_process::signal(int number) {
  if (!ended_)
    kill(pid_, number);
}

int node_process::wait(std::chrono::milliseconds limit) {
  if (ended_)
    return status_;
  ended_ = eventually(
      [&] {
        int raw = 0;
        if (waitpid(pid_, &raw, WNOHANG) != pid_)
          return false;
        status_ = WIFEXITED(raw) ? WEXITSTATUS(raw) : 128 + WTERMSIG(raw);
        return true;
      },
      limit);
  return status_;
}

int node_process::wait() {
  const int status = wait(std::chrono::seconds{40});
  if (status < 0)
    throw std::runtime_error{"the node did not exit: " + log()};
  return status;
}

std::string node_process::log() const {
  std::ostringstream text;
  text << std::ifstream{log_}.rdbuf();
  return text.str();
}

void node_process::read_ports() {
  const bool said = eventually(
      [&] {
        const auto text = log();
        api_port_ = port_after("api on port ", text);
        admin_port_ = port_after("admin on port ", text);
        return admin_port_ != 0 || wait(std::chrono::milliseconds{0}) >= 0;
      },
      std::chrono::seconds{30});
  if (!said || admin_port_ == 0)
    throw std::runtime_error{"the node did not start: " + log()};
}

} // namespace postrider::testing
