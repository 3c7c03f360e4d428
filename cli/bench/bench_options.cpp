#include "cli/bench/bench_options.hpp"

#include "cli/bench/bench_helpers.hpp"
#include "cli/client/failure.hpp"
#include "cli/options.hpp"
#include "node/process/exit_code.hpp"

#include <CLI/CLI.hpp>

#include <filesystem>
#include <utility>

#include <unistd.h>

namespace postrider::app {

namespace {

bool can_write(const std::string& file) {
  namespace fs = std::filesystem;
  std::error_code ignored;
  const auto target = fs::exists(file, ignored)
                          ? fs::path{file}
                          : fs::path{file}.parent_path() / ".";
  return !fs::is_directory(file, ignored)
         && ::access(target.c_str(), W_OK) == 0;
}

void warn_of_replaced_settings(const config::reading& read) {
  for (const std::string key : {"storage.url", "storage.secret_key", "api.key",
                                "api.listen", "admin.listen"})
    if (const auto found = read.origins.find(key); found != read.origins.end())
      print_warning(
          found->second.where + " has no effect: bench sets " + key
          + (key == "storage.url" ? " from --database-url-file" : " itself"));
}

} // namespace

CLI::Validator arrival_fault_name() {
  return one_of({"none", "drop", "repeat", "reorder", "forge"});
}

void add_bench_options(CLI::App& command, bench_options& into,
                       bool with_endpoints) {
  auto& stage = into.stage;
  if (with_endpoints)
    add_bounded(command, "--endpoints", stage.endpoints, CLI::Range(1, 100'000),
                "Number of endpoints");
  add_bounded(command, "--payload", stage.payload, CLI::Range(64, 200'000),
              "JSON payload size in bytes", "BYTES");
  command
      .add_option("--verify-every", stage.verify_every,
                  "Check every Nth signature; 0: none")
      ->type_name("N")
      ->capture_default_str();
  command
      .add_option(
          "--database-url-file", stage.database_url_file,
          "File containing the database URL (default: a private database)")
      ->type_name("FILE");
  command.add_flag("--among-foreign-data", stage.among_foreign,
                   "Allow a database that contains other tenants' events");
  command
      .add_option("--dir", stage.folder,
                  "Directory for the private database (default: temporary)")
      ->type_name("DIR");
  command
      .add_option("--node-binary", stage.node_binary,
                  "Run the node from another postrider binary")
      ->check(CLI::ExistingFile.description(""))
      ->type_name("FILE");
  add_config_option(command, stage.config_file);
  add_set_option(command, stage.settings);
  command
      .add_option("--report", into.report_file,
                  "Write a JSON report to this file")
      ->type_name("FILE");
  command
      .add_option_function<std::vector<std::string>>(
          "--assert",
          [&into](const std::vector<std::string>& texts) {
            for (const auto& text : texts) {
              bench_assertion one;
              if (const auto wrong = parse_assertion(text, one); !wrong.empty())
                throw CLI::ValidationError{"--assert", wrong};
              into.assertions.push_back(one);
            }
          },
          "Fail unless a metric such as p99, rate or cpu.node meets this bound")
      ->type_name("METRIC<BOUND");
  auto* compared =
      command
          .add_option_function<std::string>(
              "--compare",
              [&into, name = command.get_name()](const std::string& file) {
                bench_base base;
                if (const auto wrong = read_base(file, base); !wrong.empty())
                  throw CLI::ValidationError{"--compare", wrong};
                if (base.scenario != name)
                  throw CLI::ValidationError{"--compare",
                                             file + " is a report from `bench "
                                                 + base.scenario + "`"};
                into.base = std::move(base);
              },
              "Fail if CPU, WAL or node memory exceeds this baseline report")
          ->type_name("FILE");
  add_bounded(command, "--tolerance", into.tolerance, CLI::Range(0.0, 1e6),
              "Allowed regression for --compare", "PERCENT")
      ->needs(compared);
  command
      .add_option_function<std::string>("--receiver-fault",
                                        [&stage](const std::string& name) {
                                          stage.fault =
                                              *parse_arrival_fault(name);
                                        })
      ->check(arrival_fault_name())
      ->group("");
  command.add_option("--fault-seed", stage.seed)->group("");
}

int run_checked_bench(const bench_options& options, const scenario& work) {
  const auto read =
      config::read({options.stage.config_file, config::process_environment(),
                    options.stage.settings});
  if (!read.faults.empty()) {
    print_faults(read, "nothing was started");
    return exit_config;
  }
  warn_of_replaced_settings(read);
  // Fail before the run, unless it creates the report's directory.
  if (!options.report_file.empty() && options.stage.folder.empty()
      && !can_write(options.report_file))
    throw failure{exit_failed, "--report: cannot write " + options.report_file};
  return run_bench(options, work);
}

} // namespace postrider::app
