#include "cli/admin/drain_to.hpp"

#include "api/endpoints/endpoint_body.hpp"
#include "cli/client/failure.hpp"
#include "cli/client/work_progress.hpp"
#include "cli/config/database_sources.hpp"
#include "cli/endpoints/field_options.hpp"
#include "cli/options.hpp"
#include "node/engine_settings.hpp"
#include "node/handover/handover.hpp"
#include "node/process/exit_code.hpp"
#include "node/process/stop_signals.hpp"
#include "store/error.hpp"
#include "store/pg/member_json.hpp"

#include <fmt/format.h>

#include <optional>

namespace postrider::app {

namespace {

std::string option_at(const std::string& pointer) {
  if (pointer.starts_with("/auth"))
    return "--auth-file" + pointer.substr(5);
  return pointer.starts_with("/target") ? "--target-setting" + pointer.substr(7)
                                        : "--to";
}

/// Checks the options as the API would check an endpoint made of them.
handover_request read_destination(const drain_to_options& given,
                                  const config::config& settings) {
  if (kind_of_url(given.to) == target_kind::http)
    throw failure{exit_usage, "--to must be the URL of a broker: amqp://, "
                              "amqps://, kafka://, kafkas:// or sqs://"};
  if (given.to.find('@') != std::string::npos)
    throw failure{exit_usage, "--to must not contain credentials, which other "
                              "users could read\ntry: --auth-file FILE"};
  api::json_writer out;
  out.begin_object().key("tenant").string("drain").key("types").raw(R"(["*"])");
  out.key("url").string(given.to);
  write_member_options(out, "target", given.target);
  const auto body = with_auth_file(out.end_object().take(), given.auth_file);
  api::faults found;
  const auto fields = api::read_endpoint({api::json_kind::object, body},
                                         make_guard(settings), found)
                          .fields;
  if (!found.empty()) {
    const auto& first = found.listed().front();
    throw failure{exit_usage,
                  fmt::format("{}: {}{}", option_at(first.pointer),
                              first.detail,
                              first.code == "address_blocked"
                                  ? "\ntry: --set guard.brokers=NETWORK"
                                  : "")};
  }
  auto where =
      std::get<destination_url>(parse_destination(fields.url.value_or("")));
  return {where.kind,
          {std::move(where.servers),
           store::parse_members(fields.target.value_or("")),
           fields.auth.value_or(auth_members{})},
          given.tenant,
          given.dry_run};
}

void print_handover(const client_options& common, const handover_report& report,
                    bool dry_run) {
  if (common.json)
    fmt::print(R"({{"dry_run":{},"open":{},"handed_over":{},"dropped":{},)"
               R"("remaining":{}}})"
               "\n",
               dry_run, report.open, report.handed_over, report.dropped,
               report.remaining());
  else if (dry_run)
    fmt::print("dry run: {} open deliveries to hand over\n", report.open);
  else if (!common.quiet)
    fmt::print("{} of {} open deliveries handed over, {} dropped, {} remain\n",
               report.handed_over, report.open, report.dropped,
               report.remaining());
  if (report.scheduled > 0)
    print_warning(fmt::format(
        "{} scheduled deliveries are not due yet and stay in the database",
        report.scheduled));
}

int conclude_handover(const handover_report& report) {
  const bool began = report.handed_over + report.dropped > 0;
  if (!report.blocking_nodes.empty())
    throw failure{began ? exit_partly : exit_refused,
                  fmt::format("these nodes hold leases or need an upgrade: {}\n"
                              "try: stop them; or remove their sources and run "
                              "postrider drain --node {}",
                              fmt::join(report.blocking_nodes, ", "),
                              report.blocking_nodes.front())};
  if (!report.error.empty())
    throw failure{began ? exit_partly : exit_failed,
                  report.error + "\ntry: fix the cause and repeat the command"};
  return exit_done;
}

} // namespace

int drain_to(const client_options& common, const drain_to_options& given) {
  stop_signals signals; // before any thread starts
  auto settings = given.settings;
  settings.emplace_back("node.role=worker"); // which needs no API key
  auto read = read_node_config(
      database_sources(common.config, settings, given.embedded));
  if (!read.faults.empty()) {
    read.warnings.clear();
    print_faults(read, "nothing was handed over");
    return exit_config;
  }
  const auto request = read_destination(given, read.whole);
  std::optional<work_progress> progress;
  bool interrupted = false;
  handover_report report;
  try {
    report = hand_over(read.whole, request, [&](const handover_report& now) {
      if (!progress)
        progress.emplace(common, "handed over",
                         static_cast<std::uint64_t>(now.open));
      progress->advance_to(static_cast<std::uint64_t>(now.handed_over));
      interrupted = interrupted || signals.wait_for({});
      return !interrupted;
    });
  } catch (const store::error& error) {
    throw failure{error.is_outage()              ? exit_unreachable
                  : error.is_expected_conflict() ? exit_not_found
                                                 : exit_failed,
                  error.what()};
  }
  progress.reset();
  print_handover(common, report, given.dry_run);
  return interrupted ? exit_interrupted : conclude_handover(report);
}

CLI::Option* add_drain_to_options(CLI::App& command, drain_to_options& into) {
  auto* to =
      command
          .add_option("--to", into.to,
                      "Hand all open deliveries to this broker; connects "
                      "to the database of --config")
          ->type_name("URL");
  command
      .add_option("--target-setting", into.target,
                  "A setting of the broker, such as exchange=app.events")
      ->allow_extra_args(false)
      ->type_name("NAME=VALUE");
  command
      .add_option(
          "--auth-file", into.auth_file,
          "Credentials for the broker: an endpoint's auth field as JSON")
      ->type_name("FILE");
  command.add_option("--tenant", into.tenant, "Only this tenant's deliveries")
      ->type_name("ID");
  command
      .add_option("--embedded", into.embedded,
                  "Use the database of a running serve --embedded")
      ->type_name("DIR");
  add_set_option(command, into.settings);
  command.add_flag("--dry-run", into.dry_run,
                   "Count the deliveries, and publish nothing");
  for (const auto* name : {"--target-setting", "--auth-file", "--tenant",
                           "--embedded", "--set", "--dry-run"})
    command.get_option(name)->needs(to);
  return to;
}

} // namespace postrider::app
