#include "cli/admin/first_key.hpp"
#include "cli/command.hpp"
#include "cli/options.hpp"
#include "core/json/json_writer.hpp"
#include "node/process/exit_code.hpp"
#include "store/error.hpp"
#include "store/migrate/distribute.hpp"
#include "store/migrate/migrator.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <memory>
#include <stdexcept>
#include <utility>

namespace postrider::app {

namespace {

struct migrate_options {
  std::string config_file;
  std::string admin_key_file;
  std::string release;
  bool json = false;
  bool offline = false;
  bool dry_run = false;
  int shards = 0;
  std::int64_t wait_seconds = store::migration_options{}.wait.count();
};

int up(store::migrator& schema, const std::string& url,
       const migrate_options& options) {
  const auto applied =
      schema.up({std::chrono::seconds{options.wait_seconds}, options.offline});
  for (const auto& name : applied)
    fmt::print("applied {}\n", name);
  if (applied.empty())
    fmt::print("the schema is up to date\n");
  const auto& file = options.admin_key_file;
  if (!file.empty())
    fmt::print("{}\n", make_first_key(url, file)
                           ? fmt::format("created the first API key: {}", file)
                           : "API keys already exist: none was created");
  return exit_done;
}

int distribute(store::migrator&, const std::string& url,
               const migrate_options& options) {
  store::citus::distribute(url,
                           {options.shards, options.dry_run,
                            std::chrono::seconds{options.wait_seconds}},
                           [](const std::string& line) {
                             fmt::print("{}\n", line);
                             std::fflush(stdout);
                           });
  return exit_done;
}

int publish_batch(store::migrator& schema, const std::string&,
                  const migrate_options& options) {
  using store::batch_form;
  schema.check();
  if (!options.release.empty())
    schema.set_publish_batch_form(options.release == "0.1.0"
                                      ? batch_form::single
                                      : batch_form::overloaded);
  fmt::print("{}\n", schema.publish_batch_form() == batch_form::single
                         ? store::single_form_finding
                         : "publish_batch has its 0.2.0 form");
  return exit_done;
}

void print_json(const std::vector<store::migration_status>& all) {
  api::json_writer out;
  out.begin_object().key("migrations").begin_array();
  for (const auto& one : all) {
    out.begin_object();
    out.key("number").number(one.number);
    out.key("name").string(one.name);
    out.key("applied_at");
    one.applied ? out.string(one.applied_at) : out.null();
    out.end_object();
  }
  out.end_array().end_object();
  fmt::print("{}\n", out.take());
}

int status(store::migrator& schema, const std::string&,
           const migrate_options& options) {
  const auto all = schema.status();
  if (options.json)
    print_json(all);
  else
    for (const auto& one : all)
      fmt::print("{:04}  {:<24}  {}\n", one.number, one.name,
                 one.applied ? one.applied_at : "not applied");
  return std::ranges::all_of(all, &store::migration_status::applied)
             ? exit_done
             : exit_failed;
}

using verb = int (*)(store::migrator&, const std::string& url,
                     const migrate_options&);

/// Opens the configured database and reports what the store throws.
int with_schema(const migrate_options& options, verb work) {
  const auto config = load_config(options.config_file);
  if (!config)
    return exit_config;
  if (config->storage.url.empty()) {
    complain("no database: set storage.url_file or storage.url");
    return exit_config;
  }
  try {
    store::migrator schema{config->storage.url};
    return work(schema, config->storage.url, options);
  } catch (const store::error& fault) {
    complain(fault.what());
    switch (fault.what_kind()) {
    case store::error::kind::transient:
      return exit_unreachable;
    case store::error::kind::broken:
    case store::error::kind::conflict:
      return exit_refused;
    case store::error::kind::defect:
      break;
    }
    return exit_failed;
  } catch (const std::runtime_error& fault) {
    complain(fault.what());
    return exit_failed;
  }
}

} // namespace

void add_migrate(CLI::App& root, action& chosen) {
  auto* command = root.add_subcommand("migrate", "Manage the database schema");
  command->require_subcommand(1);
  command->footer("EXAMPLES\n"
                  "  postrider migrate up --config postrider.toml\n"
                  "  postrider migrate status\n"
                  "  postrider migrate distribute --dry-run");
  const auto add = [&](const char* name, const char* description, verb work) {
    auto given = std::make_shared<migrate_options>();
    auto* made = command->add_subcommand(name, description);
    add_config_option(*made, given->config_file);
    made->footer(fmt::format("EXAMPLES\n"
                             "  postrider migrate {} --config postrider.toml",
                             name));
    made->callback([&chosen, given, work] {
      chosen = [given, work] { return with_schema(*given, work); };
    });
    return std::pair{made, given};
  };
  const auto [upward, given] =
      add("up", "Apply pending migrations; safe to run concurrently", up);
  upward
      ->add_option("--admin-key-file", given->admin_key_file,
                   "If no API key exists, create one with full access and "
                   "write it to this file")
      ->type_name("FILE");
  upward
      ->add_option("--wait-seconds", given->wait_seconds,
                   "Give up when other sessions block a migration this long")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str()
      ->type_name("N");
  upward->add_flag("--offline", given->offline,
                   "Let migrations block producers for more than a second");
  const auto [listing, listed] =
      add("status", "List migrations; exit code 1 if any are pending", status);
  listing->add_flag("--json", listed->json, "Print JSON");
  const auto [switching, switched] =
      add("publish-batch",
          "Show or switch the form of the SQL function publish_batch",
          publish_batch);
  switching
      ->add_option("release", switched->release,
                   "Switch to the form that this release had")
      ->check(one_of({"0.1.0", "0.2.0"}))
      ->type_name("RELEASE");
  const auto [spreading, spread] = add(
      "distribute", "Distribute the tables over a Citus cluster", distribute);
  spreading->add_flag("--dry-run", spread->dry_run,
                      "Check the cluster and print the plan; change nothing");
  spreading
      ->add_option("--shards", spread->shards,
                   "Shards for each table; by default 12, or two per worker "
                   "if that is more")
      ->check(CLI::Range(2, 256))
      ->type_name("N");
  spreading
      ->add_option("--wait-seconds", spread->wait_seconds,
                   "Give up when other sessions hold a lock this long")
      ->check(CLI::Range(1, 86'400))
      ->capture_default_str()
      ->type_name("N");
}

} // namespace postrider::app
