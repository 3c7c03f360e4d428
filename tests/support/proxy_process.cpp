#include "tests/support/proxy_process.hpp"

#include "tests/support/eventually.hpp"
#include "tests/support/receiver_socket.hpp"

#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <iterator>
#include <stdexcept>

namespace postrider::testing {

namespace {

constexpr auto program = "/usr/bin/tinyproxy";

} // namespace

std::uint16_t free_port() {
  // Stays bound without listening, so the kernel assigns it to no other socket.
  return port_of(bind_to("127.0.0.1", 0));
}

std::string unused_url(const std::string& path) {
  return "http://127.0.0.1:" + std::to_string(free_port()) + path;
}

proxy_process::proxy_process(std::uint16_t port, const std::string& more)
    : port_{port} {
  auto name =
      (std::filesystem::temp_directory_path() / "postrider-proxy-XXXXXX")
          .string();
  if (mkdtemp(name.data()) == nullptr)
    throw std::runtime_error{"no folder for a proxy"};
  folder_ = name;
  const auto file = (folder_ / "conf").string();
  std::ofstream{file} << "Port " << port_
                      << "\nListen 127.0.0.1\nTimeout 10\nMaxClients 50\n"
                      << "LogFile \"" << (folder_ / "log").string() << "\"\n"
                      << more;
  const char* arguments[]{program, "-d", "-c", file.c_str(), nullptr};
  if (posix_spawn(&pid_, program, nullptr, nullptr,
                  const_cast<char**>(arguments), environ)
      != 0)
    throw std::runtime_error{"tinyproxy can't be started"};
  if (!eventually([&] {
        return log().find("Accepting connections") != std::string::npos;
      }))
    throw std::runtime_error{"tinyproxy does not serve: " + log()};
}

proxy_process::~proxy_process() {
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
  std::filesystem::remove_all(folder_);
}

bool proxy_process::there() {
  return access(program, X_OK) == 0;
}

std::string proxy_process::url() const {
  return "http://127.0.0.1:" + std::to_string(port_);
}

std::string proxy_process::log() const {
  std::ifstream in{folder_ / "log"};
  return {std::istreambuf_iterator<char>{in}, {}};
}

} // namespace postrider::testing
