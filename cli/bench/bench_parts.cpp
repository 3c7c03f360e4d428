#include "bench/load/receiver/receiver_process.hpp"
#include "bench/load/scenarios/https/nginx_receiver.hpp"
#include "cli/bench/bench_options.hpp"
#include "cli/bench/node_process.hpp"
#include "cli/options.hpp"

#include <CLI/CLI.hpp>

#include <memory>

namespace postrider::app {

void add_bench_parts(CLI::App& bench, action& chosen) {
  auto* receiver = bench.add_subcommand("receiver")->group("");
  auto options = std::make_shared<bench_receiver_options>();
  receiver->add_option("--endpoints", options->endpoints);
  receiver->add_option("--verify-every", options->verify_every);
  receiver->add_option("--header-prefix", options->header_prefix);
  receiver->add_option("--seed", options->seed);
  receiver->add_option("--streams", options->streams);
  receiver->add_flag("--fan-out", options->fan_out);
  receiver
      ->add_option_function<std::string>("--fault",
                                         [options](const std::string& name) {
                                           options->fault =
                                               *parse_arrival_fault(name);
                                         })
      ->check(arrival_fault_name());
  receiver->callback([&chosen, options] {
    chosen = [options] { return run_bench_receiver(*options); };
  });
  auto* nginx = bench.add_subcommand("nginx")->group("");
  auto server = std::make_shared<nginx_options>();
  server->modes = {nginx_mode::http2};
  nginx->add_option("--nginx", server->program);
  nginx->callback([&chosen, server] {
    chosen = [server] { return run_bench_nginx(*server); };
  });
  auto* node = bench.add_subcommand("node")->group("");
  auto folder = std::make_shared<std::string>();
  auto config = std::make_shared<std::string>();
  auto settings = std::make_shared<std::vector<std::string>>();
  auto name_server_port = std::make_shared<std::uint16_t>();
  node->add_option("--folder", *folder)->required();
  node->add_option("--name-server-port", *name_server_port);
  add_config_option(*node, *config);
  add_set_option(*node, *settings);
  node->callback([&chosen, folder, config, settings, name_server_port] {
    chosen = [folder, config, settings, name_server_port] {
      return run_bench_node(*config, *settings, *folder, *name_server_port);
    };
  });
}

} // namespace postrider::app
