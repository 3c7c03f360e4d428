#include "bench/load/scenarios/age/counting_proxy.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include <poll.h>
#include <sys/socket.h>

namespace postrider::app {

namespace {

constexpr const char* probe_name = "bench_probe";

// A transaction holds a lock on each relation that it has used. The counters
// run from the last flush, which the probe forces at the transaction's end.
constexpr const char* prepare_probe_sql = R"(
prepare bench_probe as
select sum(pages) filter (where not is_index) as bench_probe,
       sum(pages) filter (where is_index), sum(rows), sum(locks), sum(descents),
       pg_stat_force_next_flush()
from (select count(*) as locks,
             pg_index_has_property(relation, 'index_scan') is not null
               as is_index,
             pg_stat_get_xact_blocks_fetched(relation) as pages,
             pg_stat_get_xact_tuples_returned(relation) as rows,
             pg_stat_get_xact_numscans(relation)
               + pg_stat_get_xact_tuples_inserted(relation) as descents
      from pg_locks
      where pid = pg_backend_pid()
        and (relation >= 16384 or locktype = 'advisory')
      group by relation) as used)";

/// False for settings and transaction control, which no query may follow.
bool touches_rows(const std::string& sql) {
  return std::ranges::any_of(
      std::array{"select", "insert ", "update ", "delete ", "drop ", "lock ",
                 "truncate "},
      [&](const char* word) { return sql.find(word) != sql.npos; });
}

void add_probe(wire::messages& request, std::string sql) {
  if (request.back().type == 'Q') {
    sql.insert(std::min(sql.find("; commit"), sql.size()),
               fmt::format("\n; execute {}", probe_name));
    request.back() = wire::query(sql);
  } else {
    const auto probe = wire::execution(probe_name);
    request.insert(request.end() - 1, probe.begin(), probe.end());
  }
}

/// Removes the probe's messages, and returns its columns; none after an error.
std::vector<std::string> take_probe(wire::messages& response) {
  const auto head = std::ranges::find_if(response, [](const auto& one) {
    return one.type == 'T' && one.body.compare(2, 11, probe_name) == 0;
  });
  if (head == response.end())
    return {};
  const bool bound = head != response.begin() && head[-1].type == '2';
  const bool answered = head[1].type == 'D';
  auto columns = answered ? head[1].columns() : std::vector<std::string>{};
  response.erase(head - (bound ? 1 : 0), head + (answered ? 3 : 1));
  return columns;
}

int unix_socket() {
  return ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
}

} // namespace

class counting_proxy::connection {
public:
  connection(int client, const std::string& server, cost_ledger& ledger)
      : client_{client}, ledger_{ledger} {
    server_.connect(server);
    thread_ = std::thread{[this] { serve(); }};
  }

  ~connection() {
    shut_down();
    thread_.join();
  }

private:
  void shut_down() {
    client_.shut_down();
    server_.shut_down();
  }

  void serve() {
    try {
      client_.write(ask({client_.read(false)}));
      ask({wire::query(prepare_probe_sql)});
      for (;;)
        if (client_speaks())
          relay(client_.read_until("QSX"));
        else
          client_.write({server_.read()});
    } catch (const std::runtime_error&) {
      shut_down(); // one side has closed
    }
  }

  /// Waits for either side; the server sends notifications unasked.
  bool client_speaks() {
    if (client_.has_buffered() || server_.has_buffered())
      return client_.has_buffered();
    std::array<pollfd, 2> both{
        {{client_.descriptor(), POLLIN, 0}, {server_.descriptor(), POLLIN, 0}}};
    while (::poll(both.data(), both.size(), -1) < 0) {
    }
    return both[0].revents != 0;
  }

  wire::messages ask(const wire::messages& request) {
    server_.write(request);
    auto response = server_.read_until("Z");
    for (const auto& one : response)
      if (one.type == 'S' && one.text(0) == "application_name")
        application_ = one.text(1);
    idle_ = response.back().body == "I";
    return response;
  }

  /// Empty if the request executes nothing.
  std::string sql_of(const wire::messages& request) {
    std::string sql;
    for (const auto& one : request)
      if (one.type == 'P')
        prepared_[one.text(0)] = one.text(1);
      else if (one.type == 'B')
        sql = prepared_[one.text(1)];
      else if (one.type == 'Q')
        sql = one.text(0);
    return sql;
  }

  void relay(wire::messages request) {
    const bool counting = ledger_.is_open();
    if (counting && idle_ && std::exchange(unflushed_, false))
      ask({wire::query("select pg_stat_force_next_flush()")});
    if (idle_)
      so_far_ = {};
    const auto sql = sql_of(request);
    if (!touches_rows(sql))
      return client_.write(ask(request));
    if (!counting || unflushed_) {
      unflushed_ = true;
      return client_.write(ask(request));
    }
    add_probe(request, sql);
    auto response = ask(request);
    ledger_.note(application_, sql, cost_of(response));
    client_.write(response);
  }

  call_cost cost_of(wire::messages& response) {
    const auto columns = take_probe(response);
    if (columns.empty()) {
      unflushed_ = true;
      return {.timeouts = std::ranges::count_if(response, [](const auto& one) {
                return one.type == 'E' && one.text(2) == "C57014";
              })};
    }
    const auto added = [&](std::size_t column) {
      const std::int64_t now = std::atoll(columns.at(column).c_str());
      return std::max<std::int64_t>(
          0, now - std::exchange(so_far_.at(column), now));
    };
    return {added(0), added(1), added(2), added(3), added(4)};
  }

  wire::stream client_;
  wire::stream server_{unix_socket()};
  cost_ledger& ledger_;
  std::string application_;
  std::map<std::string, std::string> prepared_;
  bool idle_ = true;      ///< outside a transaction
  bool unflushed_ = true; ///< the counters include work that was not probed
  std::array<std::int64_t, 5> so_far_{}; ///< the transaction's last probe
  std::thread thread_;
};

counting_proxy::counting_proxy(const std::filesystem::path& sockets,
                               cost_ledger& ledger)
    : server_{sockets / ".s.PGSQL.5432"},
      ledger_{ledger},
      listener_{unix_socket()} {
  listener_.listen(sockets / fmt::format(".s.PGSQL.{}", port));
  acceptor_ = std::thread{[this] { accept_all(); }};
}

counting_proxy::~counting_proxy() {
  listener_.shut_down();
  acceptor_.join();
}

void counting_proxy::accept_all() {
  try {
    for (;;)
      connections_.push_back(std::make_unique<connection>(
          ::accept4(listener_.descriptor(), nullptr, nullptr, SOCK_CLOEXEC),
          server_, ledger_));
  } catch (const std::runtime_error&) {
    listener_.shut_down(); // so that later clients are refused
  }
}

} // namespace postrider::app
