#pragma once

#include "bench/load/scenarios/age/cost_ledger.hpp"
#include "bench/load/scenarios/age/wire.hpp"

#include <filesystem>
#include <list>
#include <memory>
#include <string>
#include <thread>

namespace postrider::app {

/// Stands between clients and a private PostgreSQL that trusts them. While the
/// ledger is open, it follows each statement with a query, in the same
/// transaction, for the backend's locks and read counters. Clients do not see
/// that query. Each connection has a thread.
class counting_proxy {
public:
  /// Listens on `port` in the server's own folder of sockets.
  counting_proxy(const std::filesystem::path& sockets, cost_ledger& ledger);
  /// Closes all connections.
  ~counting_proxy();

  static constexpr int port = 5433;

private:
  class connection;

  void accept_all();

  std::string server_;
  cost_ledger& ledger_;
  wire::stream listener_;
  std::list<std::unique_ptr<connection>> connections_;
  std::thread acceptor_;
};

} // namespace postrider::app
