#include "actors/connections/connection_report.hpp"

#include <chrono>
#include <map>
#include <utility>

namespace postrider::actors {

namespace {

connection_user user_of_component(std::string_view component) {
  using need = connection_need;
  static const std::map<std::string_view, connection_user> users{
      {"settle_store", {"settler", need::outcomes, true}},
      {"read_store", {"reader", need::delivery, true}},
      {"payload_store", {"payloads", need::delivery}},
      {"health_store", {"health", need::delivery}},
      {"lease_store", {"leases", need::delivery}},
      {"ingest_store", {"ingest", need::requests}},
      {"query_store", {"catalog", need::requests}},
      {"source_supervisor", {"source leases", need::background}},
      {"listener", {"listener", need::background}},
      {"schedule_store", {"scheduler", need::background}},
      {"replay_store", {"replayer", need::background}},
      {"janitor", {"retention", need::background}},
      {"tally_store", {"tallies", need::background}},
      {"sampler", {"sampler", need::background}},
  };
  const auto known = users.find(component);
  return known == users.end() ? connection_user{component} : known->second;
}

} // namespace

connection_report::connection_report(std::string_view component,
                                     counters_ptr counters)
    : user_{user_of_component(component)}, counters_{std::move(counters)} {}

connection_report::~connection_report() {
  counters_->connections.forget(this);
}

void connection_report::check_backoff() const {
  // Heartbeats pace themselves, and a stopping node has one try to leave.
  if (!is_listed_ || user_.name == "leases")
    return;
  if (const auto cause = counters_->connections.backoff(
          this, std::chrono::steady_clock::now()))
    throw store::error{store::error::kind::transient, *cause,
                       store::error_class::connection};
}

void connection_report::succeeded() {
  is_listed_ = is_listed_
               && !counters_->connections.succeeded(
                   this, std::chrono::steady_clock::now());
}

void connection_report::failed(const store::error& error) {
  if (error.what_class() == store::error_class::connection) {
    is_listed_ = true;
    counters_->connections.failed(this, user_, error.what(),
                                  std::chrono::steady_clock::now());
  } else if (!error.is_outage()) {
    succeeded(); // the server responded
  }
}

} // namespace postrider::actors
