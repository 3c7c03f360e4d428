#include "bench/load/scenarios/age/live_traffic.hpp"

#include <fmt/format.h>

#include <array>
#include <chrono>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

using store::aged_database;

// {0} is the tenant and {1} the type.
constexpr std::array<std::pair<const char*, const char*>, 7> sql_entry_points{{
    {"publish", "publish('{0}', '{1}', '1', gen_random_uuid()::text)"},
    {"publish (scheduled)",
     "publish('{0}', '{1}', '1', deliver_at => now() + '100 ms')"},
    {"publish (expiring)",
     "publish('{0}', '{1}', '1', expires_at => now() + '1 h')"},
    {"publish_many", "publish_many(array['{0}', '{0}'], array['{1}', '{1}'], "
                     "array['1', '2'], array[gen_random_uuid()::text, null])"},
    {"publish_batch",
     "publish_batch(array['{0}'], array['{1}'], array['1'::bytea])"},
    {"publish_to", "publish_to('{0}', array['main'], '{1}', '1'::text)"},
    {"ensure_tenant", "ensure_tenant('{0}')"},
}};

std::string live_event(const char* payload) {
  return fmt::format(
      R"({{"tenant":"{}","type":"{}","id":"{}","payload":"{}"}})",
      aged_database::busy_tenant, aged_database::event_type,
      std::chrono::steady_clock::now().time_since_epoch().count(), payload);
}

} // namespace

net::sink::observer payload_driven_receiver() {
  return [refused = false](const net::sink_request& request) mutable {
    const auto has = [&](std::string_view word) {
      return request.body.find(word) != word.npos;
    };
    if (has(R"("once")"))
      refused = !refused;
    return has(R"("never")") || (has(R"("once")") && refused)
               ? net::sink_answer::unavailable
               : net::sink_answer::done;
  };
}

void wait_until_drained(bench_stage& stage, aged_database& database) {
  using namespace std::chrono_literals;
  auto moved = std::chrono::steady_clock::now();
  for (std::int64_t last = 0; const auto first = database.first_open();) {
    if (std::exchange(last, first) != first)
      moved = std::chrono::steady_clock::now();
    if (std::chrono::steady_clock::now() > moved + 1min)
      throw std::runtime_error{"the node has delivered nothing for a minute"};
    stage.pause(20ms);
  }
}

void run_live_traffic(bench_stage& stage, api_client& api,
                      aged_database& database, store::sql_caller& sql,
                      const store::history_samples& history,
                      cost_ledger& ledger) {
  const auto post = [&](const std::string& path, const std::string& body) {
    const auto answer = api.post(path, body);
    if (answer.status / 100 != 2)
      throw std::runtime_error{fmt::format(
          "POST {}: {} {}{}", path, answer.status, answer.fault, answer.body)};
    wait_until_drained(stage, database);
  };
  const auto call = [&](const std::string& name, work_kind kind,
                        const std::string& function) {
    ledger.begin_call();
    sql.call(function);
    ledger.end_call("SQL " + name, kind);
    wait_until_drained(stage, database);
  };
  for (const char* payload : {"once", "fine", "never"})
    post("/v1/events", live_event(payload));
  const auto repeated = live_event("fine");
  post("/v1/events", repeated);
  post("/v1/events", repeated);
  post("/v1/events/batch",
       fmt::format("[{},{}]", live_event("a"), live_event("b")));
  for (const auto& [name, function] : sql_entry_points)
    call(name, work_kind::event,
         fmt::format(fmt::runtime(function), aged_database::busy_tenant,
                     aged_database::event_type));
  for (const auto& one : history.deliveries)
    call(fmt::format("delivery_status_of ({})", one.label), work_kind::lookup,
         fmt::format("delivery_status_of({})", one.id));
}

} // namespace postrider::app
