#include "tests/citus/cluster.hpp"

#include "store/migrate/distribute.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/proxy_process.hpp"

#include <fmt/core.h>
#include <pqxx/pqxx>

#include <fstream>
#include <iostream>

namespace postrider::testing {

std::string first_value(const std::string& url, const std::string& statement) {
  pqxx::connection link{url};
  pqxx::nontransaction run{link};
  const auto rows = run.exec(statement);
  return rows.empty() ? "" : rows[0][0].c_str();
}

citus_cluster::citus_cluster() {
  const int port = start_server();
  // Quicker than sending each migration's functions to the workers.
  store::migrator{url()}.up({std::chrono::seconds{60}});
  sql(fmt::format("select citus_set_coordinator_host('127.0.0.1', {})", port));
  add_worker();
  add_worker();
  try {
    store::citus::distribute(url(), {.shards = 6}, [](const std::string&) {});
  } catch (...) {
    // The logs are removed with the servers.
    for (const auto& server : servers_)
      std::cerr << std::ifstream{server->folder() + "/server.log"}.rdbuf();
    throw;
  }
}

int citus_cluster::start_server() {
  const int port = free_port();
  std::vector<std::string> settings{fmt::format("port={}", port)};
  std::ifstream file{testing::source_path("tests/support/citus.conf")};
  for (std::string line; std::getline(file, line);) {
    std::erase(line, ' ');
    std::erase(line, '\'');
    if (!line.starts_with('#') && !line.starts_with("port="))
      settings.push_back(line);
  }
  servers_.push_back(std::make_unique<postgres_server>(settings));
  first_value(servers_.back()->url("postgres"), "create extension citus");
  return port;
}

void citus_cluster::add_worker() {
  proxies_.push_back(std::make_unique<commit_delay>(start_server()));
  sql(fmt::format("select citus_add_node('127.0.0.1', {})",
                  proxies_.back()->port()));
}

std::string citus_cluster::sql(const std::string& statement) {
  return first_value(url(), statement);
}

} // namespace postrider::testing
