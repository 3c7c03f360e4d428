#include "tests/faults/web_proxy.hpp"

#include "tests/support/eventually.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/proxy_process.hpp"
#include "tests/support/raw_client.hpp"

#include <fmt/core.h>

#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <fstream>
#include <iterator>
#include <stdexcept>
#include <vector>

namespace postrider::testing {

namespace {

std::string nginx_file(std::uint16_t port, std::uint16_t node) {
  return fmt::format(R"(daemon off;
master_process off;
pid nginx.pid;
error_log stderr notice;
events {{ worker_connections 64; }}
http {{
  access_log off;
  client_body_temp_path body;
  proxy_temp_path proxy;
  fastcgi_temp_path fastcgi;
  uwsgi_temp_path uwsgi;
  scgi_temp_path scgi;
  ignore_invalid_headers off;
  underscores_in_headers on;
  client_header_timeout 1s;
  client_body_timeout 1s;
  keepalive_timeout 1s;
  upstream node {{ server 127.0.0.1:{}; keepalive 1; }}
  server {{
    listen 127.0.0.1:{};
    if ($http_x_hidden) {{ return 403; }}
    location / {{
      proxy_pass http://node;
      proxy_http_version 1.1;
      proxy_set_header Connection "";
      proxy_request_buffering off;
    }}
  }}
}}
)",
                     node, port);
}

std::string haproxy_file(std::uint16_t port, std::uint16_t node) {
  return fmt::format(R"(global
  nbthread 1
defaults
  mode http
  option accept-invalid-http-request
  timeout connect 1s
  timeout client 1s
  timeout http-request 1s
  timeout http-keep-alive 1s
  timeout server 5s
frontend all
  bind 127.0.0.1:{}
  http-request deny if {{ req.hdr(x-hidden) -m found }}
  default_backend nodes
backend nodes
  http-reuse always
  server node 127.0.0.1:{}
)",
                     port, node);
}

std::string program_of(web_proxy::kind which) {
  return testing::tool_path(which == web_proxy::kind::nginx ? "nginx"
                                                            : "haproxy");
}

/// Both streams go to `log`.
pid_t begin(const std::vector<std::string>& words, const std::string& log) {
  std::vector<char*> arguments;
  for (const auto& word : words)
    arguments.push_back(const_cast<char*>(word.c_str()));
  arguments.push_back(nullptr);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, log.c_str(),
                                   O_WRONLY | O_CREAT | O_APPEND, 0600);
  posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
  pid_t out = -1;
  const int error = posix_spawn(&out, arguments.front(), &files, nullptr,
                                arguments.data(), environ);
  posix_spawn_file_actions_destroy(&files);
  if (error != 0)
    throw std::runtime_error{words.front() + " can't be started"};
  return out;
}

bool listens(std::uint16_t port) {
  try {
    const raw_client client{port};
    return true;
  } catch (const std::runtime_error&) {
    return false;
  }
}

} // namespace

web_proxy::web_proxy(kind which, std::uint16_t node) : port_{free_port()} {
  auto name =
      (std::filesystem::temp_directory_path() / "postrider-proxy-XXXXXX")
          .string();
  if (mkdtemp(name.data()) == nullptr)
    throw std::runtime_error{"no folder for a proxy"};
  folder_ = name;
  const auto file = name + "/conf";
  const bool nginx = which == kind::nginx;
  std::ofstream{file} << (nginx ? nginx_file(port_, node)
                                : haproxy_file(port_, node));
  std::vector<std::string> words{program_of(which)};
  if (nginx)
    words.insert(words.end(), {"-e", "stderr", "-p", name, "-c", file});
  else
    words.insert(words.end(), {"-db", "-f", file});
  pid_ = begin(words, name + "/log");
  if (!eventually([&] { return listens(port_); }))
    throw std::runtime_error{words.front() + " does not serve: " + log()};
}

web_proxy::~web_proxy() {
  kill(pid_, SIGKILL);
  waitpid(pid_, nullptr, 0);
  std::filesystem::remove_all(folder_);
}

bool web_proxy::there(kind which) {
  return access(program_of(which).c_str(), X_OK) == 0;
}

std::string web_proxy::log() const {
  std::ifstream in{folder_ / "log"};
  return {std::istreambuf_iterator<char>{in}, {}};
}

} // namespace postrider::testing
