#include "bench/load/scenarios/relay/rabbitmq_server.hpp"

#include "bench/load/scenarios/relay/programs.hpp"
#include "core/crypto/signature.hpp"
#include "node/embedded/cluster_files.hpp"

#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <fstream>
#include <stdexcept>
#include <vector>

namespace postrider::app {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

namespace {

std::string random_password() {
  std::string out;
  for (const char byte : random_bytes(16))
    out += fmt::format("{:02x}", static_cast<unsigned char>(byte));
  return "p" + out;
}

/// `env` with only these variables, so that none names another server.
std::vector<std::string> rabbitmq_environment(const fs::path& folder,
                                              std::uint16_t mapper_port,
                                              std::uint16_t cluster_port) {
  const char* path = std::getenv("PATH");
  const auto file = [&](const char* variable, const char* name) {
    return fmt::format("{}={}", variable, (folder / name).string());
  };
  // Busy waiting would take CPU from the publishers.
  constexpr auto erlang_options = "+sbwt none +sbwtdcpu none +sbwtdio none "
                                  "-kernel inet_dist_use_interface {127,0,0,1}";
  return {
      "/usr/bin/env", "-i",
      // A background job ignores SIGINT, which ends a child if we die.
      "--default-signal=INT", fmt::format("PATH={}", path ? path : ""),
      "HOME=" + folder.string(), "LC_ALL=C.UTF-8", "ERL_EPMD_ADDRESS=127.0.0.1",
      fmt::format("ERL_EPMD_PORT={}", mapper_port),
      // The script then execs Erlang, so the child's pid is the server's.
      "RUNNING_UNDER_SYSTEMD=true", "RABBITMQ_NODENAME=bench@localhost",
      fmt::format("RABBITMQ_DIST_PORT={}", cluster_port),
      fmt::format("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS={}", erlang_options),
      file("RABBITMQ_CONF_ENV_FILE", "none"),
      file("RABBITMQ_ADVANCED_CONFIG_FILE", "none.config"),
      file("RABBITMQ_CONFIG_FILE", "server.conf"),
      file("RABBITMQ_ENABLED_PLUGINS_FILE", "plugins"),
      file("RABBITMQ_MNESIA_BASE", "data"), file("RABBITMQ_LOG_BASE", "logs")};
}

} // namespace

rabbitmq_server::rabbitmq_server(const fs::path& program, bench_stage& stage)
    : password_{random_password()} {
  if (find_on_path("epmd").empty())
    throw std::runtime_error{
        "RabbitMQ needs Erlang, but its program epmd is not on PATH"};
  fmt::print(stderr, "starting a private RabbitMQ\n");
  const auto folder = stage.folder() / "rabbitmq";
  fs::remove_all(folder);
  fs::create_directory(folder);
  fs::permissions(folder, fs::perms::owner_all);
  const auto ports = free_loopback_ports(3);
  port_ = ports[0];
  std::ofstream{folder / "plugins"} << "[].\n";
  // A disk alarm would block the baseline publishers without a timeout.
  std::ofstream{folder / "server.conf"} << fmt::format(
      "listeners.tcp.1 = 127.0.0.1:{}\ndefault_user = {}\ndefault_pass = {}\n"
      "disk_free_limit.absolute = 0\n",
      port_, user, password_);
  const auto log = folder / "output";
  child_options options{.arguments =
                            rabbitmq_environment(folder, ports[1], ports[2]),
                        .folder = folder.string(),
                        .log = log.string()};
  // Otherwise RabbitMQ would start a port mapper that outlives it.
  options.arguments.emplace_back("epmd");
  port_mapper_.emplace(options);
  options.arguments.back() = program.string();
  server_.emplace(options);
  const auto deadline = std::chrono::steady_clock::now() + 2min;
  while (last_lines(log, 5).find("completed with") == std::string::npos) {
    if (server_->status() || std::chrono::steady_clock::now() > deadline)
      throw std::runtime_error{fmt::format(
          "RabbitMQ did not start; last log lines:\n{}", last_lines(log, 20))};
    stage.pause(50ms);
  }
}

} // namespace postrider::app
