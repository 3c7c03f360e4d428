#include "bench/load/node_handle.hpp"

#include "bench/load/receiver/receiver_handle.hpp"
#include "node/embedded/cluster_files.hpp"
#include "node/process/exit_code.hpp"

#include <fmt/format.h>

#include <sstream>
#include <stdexcept>

namespace postrider::app {

namespace {

std::vector<std::string> command_line(const std::string& binary,
                                      const std::string& config_file,
                                      const std::vector<std::string>& arguments,
                                      const std::filesystem::path& folder) {
  std::vector<std::string> words{
      binary.empty() ? own_program()
                     : std::filesystem::absolute(binary).string(),
      "bench", "node", "--folder", folder.string()};
  if (!config_file.empty()) {
    words.emplace_back("--config");
    words.push_back(std::filesystem::absolute(config_file).string());
  }
  words.insert(words.end(), arguments.begin(), arguments.end());
  return words;
}

} // namespace

node_handle::node_handle(const std::string& binary,
                         const std::string& config_file,
                         const std::vector<std::string>& arguments,
                         const std::filesystem::path& folder,
                         const std::string& log,
                         const std::vector<std::string>& variables)
    : log_{folder / log},
      process_{
          {.arguments = command_line(binary, config_file, arguments, folder),
           .user = {},
           .folder = {},
           .log = log_.string(),
           .piped = true,
           .variables = variables}} {
  std::istringstream words{process_.read_line().value_or("")};
  std::string word;
  words >> word >> port_ >> admin_port_;
  if (word != "api" || port_ == 0)
    throw std::runtime_error{
        fmt::format("the node did not start:\n{}", last_lines(log_, 12))};
}

std::string node_handle::api_url() const {
  return fmt::format("http://127.0.0.1:{}", port_);
}

std::string node_handle::admin_url() const {
  return admin_port_ == 0 ? ""
                          : fmt::format("http://127.0.0.1:{}", admin_port_);
}

void node_handle::go() {
  process_.write("g");
}

void node_handle::check() {
  if (const auto code = process_.status())
    throw std::runtime_error{fmt::format(
        "the node exited unexpectedly with code {}; last log lines:\n"
        "{}",
        *code, last_lines(log_, 12))};
}

std::string node_handle::last_words() const {
  return last_lines(log_, 12);
}

bool node_handle::stop() {
  process_.close_input();
  return process_.wait() == exit_done;
}

} // namespace postrider::app
