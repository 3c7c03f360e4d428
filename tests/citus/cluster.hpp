#pragma once

#include "tests/citus/commit_delay.hpp"
#include "tests/support/postgres.hpp"

#include <memory>
#include <string>
#include <vector>

namespace postrider::testing {

/// A durable Citus cluster on loopback, with two workers and a distributed
/// database. Every connection to a worker passes through a `commit_delay`.
class citus_cluster {
public:
  citus_cluster();

  postgres_server& coordinator() { return *servers_.front(); }
  postgres_server& worker(std::size_t index) { return *servers_.at(index + 1); }
  commit_delay& proxy(std::size_t worker) { return *proxies_.at(worker); }
  /// Starts one more worker and adds it to the cluster, without shards.
  void add_worker();

  std::string url() { return coordinator().url("postgres"); }
  /// The first value that a statement on the coordinator returns, or "".
  std::string sql(const std::string& statement);

private:
  int start_server();

  std::vector<std::unique_ptr<postgres_server>> servers_;
  std::vector<std::unique_ptr<commit_delay>> proxies_;
};

/// The same on any server.
std::string first_value(const std::string& url, const std::string& statement);

} // namespace postrider::testing
