// Lets the Python tests call an outbox reader. Each line of input is a JSON
// request, and each line of output its result or `{"error": "..."}`.

#include "store/error.hpp"
#include "store/sources/outbox/outbox_reader.hpp"
#include "store/sources/outbox/row_values.hpp"

#include <nlohmann/json.hpp>

#include <csignal>
#include <iostream>
#include <thread>

namespace {

using namespace postrider;
using nlohmann::json;
using strings = std::vector<std::string>;

source_settings settings_of(const json& given) {
  using completion = source_settings::completion;
  source_settings out;
  out.name = "probe";
  const std::string kind = given.at("kind");
  out.kind = kind == "mysql"         ? source_kind::mysql_outbox
             : kind == "replication" ? source_kind::postgresql_replication
                                     : source_kind::postgresql_outbox;
  const std::string mode = given.at("mode");
  out.mode = mode == "mark"     ? completion::mark
             : mode == "delete" ? completion::remove
                                : completion::keep;
  out.url = given.at("url");
  out.table = given.at("table");
  out.slot = given.value("slot", "");
  out.publication = given.value("publication", "");
  const auto& names = given.at("columns");
  out.columns.id = names.value("id", "");
  out.columns.type = names.value("type", "");
  out.columns.payload = names.value("payload", "");
  out.columns.tenant = names.value("tenant", "");
  out.columns.ordering_key = names.value("ordering_key", "");
  out.columns.kind = names.value("kind", "");
  out.columns.headers = names.value("headers", "");
  out.columns.occurred_at = names.value("occurred_at", "");
  out.columns.published_at = names.value("published_at", "");
  out.columns.skip_if = names.value("skip_if", "");
  out.columns.order = names.value("order", strings{});
  return out;
}

json json_of(const store::outbox_row& row) {
  const auto text = [](const std::optional<std::string>& value) {
    return value ? json(*value) : json();
  };
  return {{"id", row.id},
          {"type", text(row.type)},
          {"payload",
           row.payload ? json(store::hex_of_bytes(*row.payload)) : json()},
          {"tenant", text(row.tenant)},
          {"ordering_key", text(row.ordering_key)},
          {"kind", text(row.kind)},
          {"headers", text(row.headers)},
          {"occurred_at",
           row.occurred_at ? json(row.occurred_at->time_since_epoch().count())
                           : json()},
          {"problem", row.error}};
}

/// Reads and acknowledges `count` rows, and returns the first and last id.
json drain(store::outbox_reader& reader, std::size_t count) {
  strings ends(2);
  while (count > 0) {
    strings ids;
    for (auto& row : reader.read({std::min<std::size_t>(count, 1000)}, {}))
      ids.push_back(std::move(row.id));
    if (ids.empty())
      continue;
    reader.acknowledge(ids, {});
    ends = {ends[0].empty() ? ids.front() : ends[0], ids.back()};
    count -= ids.size();
  }
  return ends;
}

json call(std::unique_ptr<store::outbox_reader>& reader, const json& request) {
  const std::string name = request.at("call");
  if (name == "check")
    return store::check_outbox(settings_of(request)).problems;
  if (name == "open") {
    reader = store::open_outbox(settings_of(request));
    reader->start(nullptr);
    return {};
  }
  std::jthread interrupter;
  if (request.contains("interrupt_after_ms"))
    interrupter = std::jthread{[&] {
      std::this_thread::sleep_for(
          std::chrono::milliseconds{request["interrupt_after_ms"].get<int>()});
      reader->interrupt();
    }};
  store::outbox_limits limits;
  limits = {request.value("rows", limits.rows),
            request.value("bytes", limits.bytes),
            request.value("payload", limits.payload)};
  const auto failed = request.value("failed", strings{});
  if (name == "read") {
    auto rows = json::array();
    for (const auto& row : reader->read(limits, failed))
      rows.push_back(json_of(row));
    return rows;
  }
  if (name == "find") {
    const auto row = reader->find(request.at("id"), limits);
    return row ? json_of(*row) : json();
  }
  if (name == "backlog") {
    const auto backlog = reader->backlog(failed);
    return {{"lag_ms", backlog.lag.count()},
            {"retained", backlog.retained_wal_bytes.value_or(-1)}};
  }
  if (name == "drain")
    return drain(*reader, request.at("count"));
  reader->acknowledge(request.at("published").get<strings>(), failed);
  return {};
}

} // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): an invalid request fails the test
int main() {
  std::signal(SIGPIPE, SIG_IGN);
  std::unique_ptr<store::outbox_reader> reader;
  for (std::string line; std::getline(std::cin, line);) {
    json result;
    try {
      result = call(reader, json::parse(line));
    } catch (const store::error& failure) {
      result = {{"error", failure.what()}};
    }
    std::cout << result.dump(-1, ' ', true) << '\n' << std::flush;
  }
}
