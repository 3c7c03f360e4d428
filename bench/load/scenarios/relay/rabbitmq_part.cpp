#include "bench/load/producer/payload.hpp"
#include "bench/load/scenarios/relay/programs.hpp"
#include "bench/load/scenarios/relay/queue_check.hpp"
#include "bench/load/scenarios/relay/rabbitmq_server.hpp"
#include "bench/load/scenarios/relay/relay_run.hpp"

#include <fmt/format.h>

#include <chrono>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr const char* broker_tenant = "bench-1";
constexpr const char* bench_queue = "bench"; ///< also the exchange
constexpr const char* loop_phase = "outbox loop";
constexpr double loop_speedup = 10;

struct broker_load {
  std::uint64_t events = 0;
  std::size_t streams = 1; ///< also the window of unconfirmed messages

  std::string phase(const char* what) const {
    return fmt::format("{}, {} stream{}", what, streams,
                       streams == 1 ? "" : "s");
  }
  std::string bare() const { return phase("bare publisher"); }
  std::string backlog() const { return phase("backlog to RabbitMQ"); }
  std::string table() const { return phase("table to RabbitMQ"); }
};

class rabbitmq_part {
public:
  explicit rabbitmq_part(relay_run& run)
      : run_{run},
        server_{find_rabbitmq(run.options.rabbitmq_folder), run.stage},
        client_{server_.port(), rabbitmq_server::user, server_.password()} {
    endpoint_group endpoint{
        .tenant = broker_tenant,
        .type = relay_event_type,
        .url = fmt::format("amqp://127.0.0.1:{}", server_.port())};
    auto& fields = endpoint.fields;
    fields.ordering = "strict";
    fields.ordering_key = "event";
    fields.max_in_flight = static_cast<int>(run.options.streams);
    fields.target = fmt::format(R"({{"exchange":"{}"}})", bench_queue);
    fields.auth = {{"type", "basic"},
                   {"username", rabbitmq_server::user},
                   {"password", server_.password()}};
    run.stage.add_endpoints({endpoint});
  }

  void publish_bare(const broker_load& load) {
    const payload_maker payloads{run_.stage.options().payload};
    measure(load.bare(), load, nullptr, [&] {
      for (std::uint64_t number = 0; number < load.events; ++number) {
        client_.await_confirms(load.streams - 1);
        client_.publish(bench_queue, relay_event_type, payloads.make({number}));
        if (number % 256 == 0)
          run_.stage.pause(0ms);
      }
      client_.await_confirms();
      return load.events;
    });
  }

  void run_loop(const broker_load& load) {
    fill_table(load);
    const auto send = [&](const std::string& type, std::string_view body) {
      client_.publish(bench_queue, type, body);
      client_.await_confirms();
    };
    measure(loop_phase, load, nullptr, [&] {
      std::uint64_t sent = 0;
      while (const auto count = run_.outbox.relay_batch(send)) {
        sent += count;
        run_.stage.pause(0ms);
      }
      return sent;
    });
  }

  void drain_backlog(const broker_load& load) {
    run_.outbox.create_table();
    run_.write_batches(run_.events_of(load.events, load.streams), 500,
                       [&](const relay_run::events& batch) {
                         run_.outbox.publish(broker_tenant, batch);
                       });
    run_.stage.settle();
    run_.stage.start_node();
    measure_node(load.backlog(), load);
  }

  void relay_table(const broker_load& load) {
    fill_table(load);
    run_.start_node({broker_tenant});
    measure_node(load.table(), load);
  }

private:
  void fill_table(const broker_load& load) {
    run_.outbox.create_table();
    run_.fill(relay_run::layout::relay,
              run_.events_of(load.events, load.streams));
  }

  void measure_node(const std::string& name, const broker_load& load) {
    measure(name, load, &run_.stage.signing_keys().back(), [&] {
      run_.stage.node().go();
      return run_.wait_for(
          name, load.events, [&] { return client_.queue_length(bench_queue); },
          [&] { return !run_.anything_pending(); });
    });
    run_.stage.stop_node();
  }

  void measure(const std::string& name, const broker_load& load,
               const signing_key* key,
               const std::function<std::uint64_t()>& work) {
    client_.recreate_queue(bench_queue);
    auto phase = run_.measure(name, {{"rabbitmq", server_.pid()}}, work);
    phase.unit = "messages";
    check_queue(run_.stage, client_,
                {bench_queue, load.events, load.streams, key}, run_.report,
                phase);
    run_.record(phase);
  }

  relay_run& run_;
  rabbitmq_server server_;
  targets::rabbitmq::bench_client client_;
};

} // namespace

void measure_rabbitmq(relay_run& run) {
  const auto& options = run.options;
  const broker_load parallel{options.events, options.streams};
  const broker_load serial{options.serial_events, 1};
  rabbitmq_part part{run};
  for (std::size_t round = 0; round < options.rounds; ++round) {
    part.run_loop(serial);
    for (const auto& load : {serial, parallel}) {
      part.publish_bare(load);
      part.drain_backlog(load);
      part.relay_table(load);
    }
  }
  for (const auto& load : {parallel, serial})
    run.compare(load.backlog(), load.bare(), options.min_share / 100);
  run.compare(parallel.backlog(), loop_phase, loop_speedup, false);
  run.compare(parallel.table(), loop_phase, loop_speedup, false);
}

} // namespace postrider::app
