#include "bench/load/scenarios/https/nginx_receiver.hpp"

#include "bench/load/receiver/receiver_process.hpp"
#include "bench/load/scenarios/https/certificate_authority.hpp"
#include "bench/load/scenarios/relay/programs.hpp"
#include "node/embedded/cluster_files.hpp"
#include "node/process/exit_code.hpp"
#include "node/process/work_folder.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>
#include <iostream>
#include <stdexcept>
#include <thread>

namespace postrider::app {

namespace fs = std::filesystem;
using namespace std::chrono_literals;

namespace {

constexpr std::size_t addresses_per_certificate = 20;

// Without a master process there is no change of user, and no worker that could
// outlive the benchmark. TLS 1.3 is off by default before nginx 1.23.4.
constexpr const char* nginx_config = R"(daemon off;
master_process off;
pid nginx.pid;
error_log stderr;
events {{ worker_connections 32768; }}
http {{
client_body_temp_path temp;
proxy_temp_path temp;
fastcgi_temp_path temp;
uwsgi_temp_path temp;
scgi_temp_path temp;
log_format deliveries '{}';
access_log access.log deliveries buffer=64k flush=5ms;
ssl_protocols TLSv1.2 TLSv1.3;
ssl_certificate_key key.pem;
{}
{}}}
)";

std::string server_block(nginx_mode mode, std::uint16_t port,
                         const std::vector<std::string>& addresses,
                         const std::string& chain_file) {
  std::string block = "server {\n";
  for (const auto& address : addresses)
    block += fmt::format("  listen {}:{}{}{};\n", address, port,
                         mode == nginx_mode::plain ? "" : " ssl",
                         mode == nginx_mode::http2 ? " http2" : "");
  if (mode != nginx_mode::plain)
    block += fmt::format("  ssl_certificate {};\n", chain_file);
  if (mode == nginx_mode::closing)
    block += "  keepalive_timeout 0;\n";
  return block + "  return 204;\n}\n";
}

} // namespace

nginx_receiver::nginx_receiver(const nginx_options& options,
                               const fs::path& folder, std::size_t endpoints,
                               std::int64_t base)
    : options_{options}, folder_{folder / "nginx"}, log_{endpoints, base} {
  const auto program = find_nginx(options.program);
  fs::remove_all(folder_);
  fs::create_directories(folder_);
  fs::permissions(folder_, fs::perms::owner_all);
  const auto ports = free_loopback_ports(options.modes.size());
  for (std::size_t i = 0; i < ports.size(); ++i)
    ports_[options.modes[i]] = ports[i];
  write_config();
  raise_file_limit();
  process_.emplace(
      child_options{.arguments = {program.string(), "-e", "stderr", "-p",
                                  folder_.string(), "-c", "nginx.conf"},
                    .log = (folder_ / "output").string()});
  const auto deadline = std::chrono::steady_clock::now() + 1min;
  while (!fs::exists(folder_ / "nginx.pid")) { // written once it listens
    check();
    if (std::chrono::steady_clock::now() > deadline)
      throw std::runtime_error{"nginx did not start within a minute"};
    std::this_thread::sleep_for(10ms);
  }
  file_.open(folder_ / "access.log");
}

void nginx_receiver::write_config() const {
  certificate_authority authority;
  std::ofstream{ca_file()} << authority.root();
  std::ofstream{folder_ / "key.pem"} << authority.server_key();
  std::string servers;
  const auto& all = options_.addresses;
  for (auto first = all.begin(); first != all.end();) {
    const auto last = first
                      + std::min<std::ptrdiff_t>(addresses_per_certificate,
                                                 all.end() - first);
    const std::vector<std::string> addresses{first, last};
    const auto chain_file = fmt::format("chain-{}.pem", *first);
    std::ofstream{folder_ / chain_file} << authority.issue(addresses);
    for (const auto& [mode, port] : ports_)
      servers += server_block(mode, port, addresses, chain_file);
    first = last;
  }
  std::ofstream{folder_ / "nginx.conf"}
      << fmt::format(fmt::runtime(nginx_config), access_log::format,
                     options_.directives, servers);
}

void nginx_receiver::check() {
  if (const auto code = process_->status())
    throw std::runtime_error{
        fmt::format("nginx exited with code {}; last log lines:\n{}", *code,
                    last_lines(folder_ / "output", 12))};
}

std::string nginx_receiver::url(nginx_mode mode, std::size_t endpoint) const {
  const auto& addresses = options_.addresses;
  return fmt::format(
      "{}://{}:{}/e/{}", mode == nginx_mode::plain ? "http" : "https",
      addresses[endpoint % addresses.size()], ports_.at(mode), endpoint);
}

access_log& nginx_receiver::log() {
  check();
  std::array<char, 16 << 10> buffer{};
  for (file_.clear(); file_;) {
    file_.read(buffer.data(), buffer.size());
    log_.read({buffer.data(), static_cast<std::size_t>(file_.gcount())});
  }
  return log_;
}

int run_bench_nginx(const nginx_options& options) {
  const work_folder folder{"", "nginx"};
  nginx_receiver nginx{options, folder.path(), 1};
  fmt::print("{}\n{}\n{}\n", nginx.pid(), nginx.url(options.modes.at(0), 0),
             nginx.ca_file().string());
  std::fflush(stdout);
  for (std::string line; std::getline(std::cin, line);) {
    const auto& log = nginx.log();
    fmt::print("{} {} {}\n", log.totals().unique, log.totals().duplicates,
               log.tls().http2_requests);
    std::fflush(stdout);
  }
  return exit_done;
}

} // namespace postrider::app
