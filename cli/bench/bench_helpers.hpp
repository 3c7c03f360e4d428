#pragma once

#include "bench/load/run_bench.hpp"
#include "bench/load/scenarios/scenarios.hpp"
#include "cli/bench/bench_options.hpp"
#include "cli/options.hpp"

#include <CLI/CLI.hpp>

#include <cstdint>
#include <memory>
#include <string>

namespace postrider::app {

/// What the command line gives to one benchmark.
template <class Options>
struct given {
  bench_options all;
  Options own;
};

/// Whether the benchmark adjusts the default stage.
template <class Options>
concept has_set_up = requires(const Options& own, stage_options& stage) {
  set_up(own, stage);
};

/// Makes the command run this benchmark, on the stage that it wants.
template <class Options>
void run_with(CLI::App& command, action& chosen,
              const std::shared_ptr<given<Options>>& options,
              bench_report (*work)(bench_stage&, const Options&)) {
  command.callback([&chosen, options, work] {
    chosen = [options, work] {
      if constexpr (has_set_up<Options>)
        set_up(options->own, options->all.stage);
      return run_checked_bench(options->all,
                               [options, work](bench_stage& stage) {
                                 return work(stage, options->own);
                               });
    };
  });
}

/// A number within `range`; the help shows its default.
CLI::Option* add_bounded(CLI::App& command, const std::string& name, auto& into,
                         const CLI::Range& range,
                         const std::string& description,
                         const std::string& type_name = "N") {
  return command.add_option(name, into, description)
      ->check(range)
      ->type_name(type_name)
      ->capture_default_str();
}

/// A whole number from 1 on.
CLI::Option* add_count(CLI::App& command, const std::string& name, auto& into,
                       std::uint64_t most, const std::string& description) {
  return add_bounded(command, name, into, CLI::Range(std::uint64_t{1}, most),
                     description);
}

/// So many a second.
inline void add_rate(CLI::App& command, const std::string& name, double& into,
                     const std::string& description) {
  add_bounded(command, name, into, CLI::Range(0.1, 1e5), description);
}

inline CLI::Option* add_percent(CLI::App& command, const std::string& name,
                                double& into, double most,
                                const std::string& description) {
  return add_bounded(command, name, into, CLI::Range(0.0, most), description,
                     "PERCENT");
}

/// `--by`: how producers publish.
inline void add_way(CLI::App& command, bool& sql) {
  command
      .add_option_function<std::string>(
          "--by", [&sql](const std::string& way) { sql = way == "sql"; },
          "http or sql; one event in each request or transaction")
      ->check(one_of({"http", "sql"}));
}

/// `--by`: a list of ingest methods.
void add_producer_ways(CLI::App& command, std::vector<producer_way>& into);

void add_bench_features(CLI::App& bench, action& chosen);

void add_bench_sustained(CLI::App& bench, action& chosen);
void add_bench_tls(CLI::App& bench, action& chosen);
void add_bench_origins(CLI::App& bench, action& chosen);

/// `--nginx`: the program's path.
CLI::Option* add_nginx_option(CLI::App& command, nginx_options& into);

inline void add_keep_p99(CLI::App& command, isolation_bounds& bounds) {
  add_duration_option(command, "--keep-p99", bounds.most_delay,
                      "Fail if p99 rises by more than this (default 50ms)");
}

} // namespace postrider::app
