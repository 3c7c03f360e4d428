#include "bench/load/scenarios/relay/programs.hpp"

#include "bench/load/receiver/receiver_handle.hpp"
#include "node/process/child.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <sstream>
#include <stdexcept>
#include <vector>

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

namespace postrider::app {

namespace fs = std::filesystem;

namespace {

/// Assumes that this program is `build/PRESET/app/postrider`.
fs::path in_repository(const char* relative) {
  return (fs::path{own_program()} / "../../../.." / relative)
      .lexically_normal();
}

bool is_executable(const fs::path& file) {
  return ::access(file.c_str(), X_OK) == 0;
}

bool is_recent_node(const fs::path& node) {
  constexpr auto check =
      "process.exit(+(parseInt(process.versions.node) < 22))";
  return is_executable(node) && run({{node.string(), "-e", check}}).status == 0;
}

} // namespace

fs::path find_on_path(const std::string& name) {
  const char* variable = std::getenv("PATH");
  std::istringstream folders{variable ? variable : ""};
  for (std::string folder; std::getline(folders, folder, ':');)
    if (const auto file = fs::path{folder} / name; is_executable(file))
      return fs::absolute(file);
  return {};
}

fs::path find_rabbitmq(const std::string& folder) {
  constexpr auto name = "rabbitmq-server";
  if (!folder.empty()) {
    auto named = fs::absolute(folder) / name;
    if (!is_executable(named))
      throw std::runtime_error{
          fmt::format("--rabbitmq: {} contains no {}", folder, name)};
    return named;
  }
  // Debian's command on PATH is a wrapper for the system's own server.
  for (const auto& file :
       {in_repository("build/tools/rabbitmq/bin") / name,
        fs::path{"/usr/lib/rabbitmq/bin"} / name, find_on_path(name)})
    if (is_executable(file))
      return file;
  throw std::runtime_error{
      "RabbitMQ was not found: install the package rabbitmq-server, name its "
      "folder with --rabbitmq, or skip it with --only sources,memory"};
}

fs::path find_nginx(const std::string& named) {
  if (!named.empty()) {
    if (!is_executable(named) || !fs::is_regular_file(named))
      throw std::runtime_error{
          fmt::format("--nginx: {} is not an executable file", named)};
    return fs::absolute(named);
  }
  for (const auto& file : {find_on_path("nginx"), fs::path{"/usr/sbin/nginx"},
                           in_repository("build/tools/nginx")})
    if (is_executable(file))
      return file;
  throw std::runtime_error{"nginx was not found: install the package nginx, or "
                           "name the program with --nginx"};
}

std::vector<std::uint16_t> free_loopback_ports(std::size_t count) {
  // Below the ephemeral range, or a client could take one before the server
  // has started. Processes begin their search at different places.
  constexpr int lowest = 21'000;
  constexpr int range = 10'000;
  const int first = ::getpid() % (range / 8) * 8;
  std::vector<std::uint16_t> ports;
  for (int tried = 0; tried < range && ports.size() < count; ++tried) {
    const auto port =
        static_cast<std::uint16_t>(lowest + (first + tried) % range);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (::bind(socket, reinterpret_cast<sockaddr*>(&address), sizeof address)
        == 0)
      ports.push_back(port);
    ::close(socket);
  }
  if (ports.size() < count)
    throw std::runtime_error{"cannot find a free loopback port"};
  return ports;
}

peer_programs find_peers(const std::string& folder) {
  const auto peers =
      folder.empty() ? in_repository("bench/peers") : fs::absolute(folder);
  peer_programs found;
  found.script = peers / "relay.mjs";
  for (const auto& node :
       {find_on_path("node"), in_repository("build/tools/node/bin/node")})
    if (found.node.empty() && is_recent_node(node))
      found.node = node;
  if (::access(found.script.c_str(), R_OK) != 0)
    found.problem = fmt::format("{} was not found; --peers must name the "
                                "repository's folder bench/peers",
                                found.script.string());
  else if (found.node.empty())
    found.problem = "Node.js 22 or later is not on PATH";
  else if (!fs::exists(peers / "node_modules/pg-transactional-outbox"))
    found.problem =
        fmt::format("its packages are missing; run: npm install --prefix {}",
                    peers.string());
  return found;
}

} // namespace postrider::app
