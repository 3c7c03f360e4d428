#include "tests/simulation/traffic_run.hpp"

#include "tests/simulation/run_world.hpp"

#include <algorithm>
#include <limits>

namespace postrider::testing {

namespace {

constexpr double startup_seconds = 5;

plan default_node() {
  plan out;
  out.partitions = 1;
  out.lease = std::chrono::seconds{20};
  out.heartbeat = std::chrono::seconds{2};
  out.poll_max = std::chrono::milliseconds{50};
  out.health = *find_health_policy("default");
  return out;
}

endpoint endpoint_for(const traffic& load, world& in) {
  endpoint out;
  out.id = 1;
  out.public_id = in.some_id();
  out.tenant = "t";
  out.target = std::get<url>(parse_url("http://receiver.test/1"));
  out.order = load.order;
  out.retry = parse_retry_policy(load.retry).value();
  return out;
}

} // namespace

traffic_result run_traffic(const traffic& load,
                           const model_receiver& receiver) {
  world in{load.seed, default_node(), {}, false};
  in.healed = true;
  model_database database{in};
  database.chunk = 1'000;
  model_network network{in, database};
  fleet nodes{in, database, network};
  database.add_endpoint(endpoint_for(load, in), false);
  nodes.add_place();
  nodes.start(0);

  traffic_result out;
  const double end = load.seconds + load.drain;
  const auto events = static_cast<int>(load.rate * load.seconds);
  for (int i = 0; i < events; ++i) {
    out.waits.push_back(end - i / load.rate);
    in.time.at(from_seconds(startup_seconds + i / load.rate), [&, i] {
      const auto transaction = database.begin();
      database.publish(transaction,
                       {in.some_id(), "t", std::to_string(i), "{}", "", {1}});
      database.commit(transaction);
    });
  }
  int delivered = 0;
  network.receiver = [&](const arrival_line& line) {
    seen_request seen{static_cast<double>(line.at) / 1e9 - startup_seconds,
                      line.sequence, line.attempt};
    const auto response = receiver(seen);
    seen.status = response.status;
    delivered += seen.status == 204 ? 1 : 0;
    if (seen.attempt == 0)
      out.waits.at(static_cast<std::size_t>(seen.event - 1)) -= end - seen.at;
    out.requests.push_back(seen);
    return response;
  };
  run_world(in, nodes, from_seconds(startup_seconds + end),
            [] { return false; });
  nodes.end();
  out.open = static_cast<int>(database.open());
  out.dead_letters = std::max(0, events - delivered - out.open);
  out.reached = in.reached;
  return out;
}

double traffic_result::share_within(double seconds) const {
  const auto prompt = std::count_if(
      waits.begin(), waits.end(), [&](double wait) { return wait <= seconds; });
  return static_cast<double>(prompt) / static_cast<double>(waits.size());
}

int traffic_result::requests_between(double from, double to) const {
  return static_cast<int>(
      std::count_if(requests.begin(), requests.end(), [&](const auto& one) {
        return one.at >= from && one.at < to;
      }));
}

double traffic_result::first_success_after(double from) const {
  for (const auto& one : requests)
    if (one.at >= from && one.status == 204)
      return one.at;
  return std::numeric_limits<double>::infinity();
}

} // namespace postrider::testing
