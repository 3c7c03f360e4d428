#include "cli/arguments/combinations.hpp"
#include "cli/arguments/values.hpp"
#include "cli/client/failure.hpp"
#include "cli/command.hpp"
#include "cli/help/explain.hpp"
#include "cli/options.hpp"
#include "core/version.hpp"
#include "node/process/exit_code.hpp"

#include <CLI/CLI.hpp>

#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <exception>
#include <string>
#include <vector>

namespace {

/// `sources` alone, or with options, is short for `sources list`.
std::vector<std::string> with_default_verb(std::vector<std::string> words) {
  if (!words.empty() && words[0] == "sources"
      && (words.size() == 1
          || (words[1].starts_with('-') && words[1] != "-h"
              && words[1] != "--help")))
    words.insert(words.begin() + 1, "list");
  return words;
}

} // namespace

int postrider::app::run_command_line(int argc, char** argv) {
  // A peer that goes away is an error of the write, not the end of us.
  std::signal(SIGPIPE, SIG_IGN);
  CLI::App root{"Postrider stores events durably in PostgreSQL and delivers "
                "them as signed\n"
                "webhooks, in order and with retries.",
                "postrider"};
  root.require_subcommand(1);
  root.footer(exit_code_help);
  root.set_version_flag("--version", std::string{version()});
  action chosen;
  add_serve(root, chosen);
  add_process(root, chosen);
  add_dev(root, chosen);
  add_migrate(root, chosen);
  add_send(root, chosen);
  add_listen(root, chosen);
  add_bench(root, chosen);
  add_config(root, chosen);
  add_check_config(root, chosen);
  add_endpoints(root, chosen);
  add_import(root, chosen);
  add_event_types(root, chosen);
  add_events(root, chosen);
  add_deliveries(root, chosen);
  add_attempts(root, chosen);
  add_dead_letters(root, chosen);
  add_replay(root, chosen);
  add_operations(root, chosen);
  add_stats(root, chosen);
  add_overview(root, chosen);
  add_problems(root, chosen);
  add_search(root, chosen);
  add_tenants(root, chosen);
  add_keys(root, chosen);
  add_portal(root, chosen);
  add_session(root, chosen);
  add_secrets(root, chosen);
  add_history(root, chosen);
  add_sequence(root, chosen);
  add_audit_log(root, chosen);
  add_sources(root, chosen);
  add_nodes(root, chosen);
  add_drain(root, chosen);
  add_tail(root, chosen);
  add_doctor(root, chosen);
  add_health(root, chosen);
  add_sign(root, chosen);
  add_verify(root, chosen);
  add_completion(root, chosen);
  add_man(root, chosen);
  add_version(root, chosen);
  try {
    warn_of_ineffective_options(
        parse_arguments(root, with_default_verb({argv + 1, argv + argc})));
  } catch (const CLI::ParseError& found) {
    return explain(root, found);
  }
  try {
    const int code = chosen();
    if (std::fflush(stdout) != 0 && errno != EPIPE && code == exit_done)
      throw failure{
          exit_failed,
          std::string{"the command succeeded, but its output is lost: "}
              + std::strerror(errno)};
    return code;
  } catch (const failure& why) {
    complain(why.what());
    return why.code();
  } catch (const std::exception& fault) {
    complain(fault.what());
    return exit_failed;
  }
}
