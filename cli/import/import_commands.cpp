#include "cli/client/client_command.hpp"
#include "cli/import/import_file.hpp"
#include "cli/import/import_svix.hpp"

namespace postrider::app {

namespace {

void add_import_flags(CLI::App& command, import_options& into) {
  command.add_flag("--dry-run", into.dry_run,
                   "Report what would happen, and change nothing");
  command.add_flag("--update", into.update,
                   "Overwrite what exists with other settings");
}

void add_file_import(CLI::App& parent, action& chosen) {
  const auto [command, options] = add_client_command<file_import_options>(
      parent, chosen, "endpoints", "Import endpoints from CSV or NDJSON",
      "  postrider import endpoints webhooks.csv --dry-run\n"
      "  postrider import endpoints webhooks.csv --column customer=tenant",
      import_file);
  command->add_option("file", options->file, "The file; - for standard input")
      ->type_name("FILE")
      ->required();
  add_import_flags(*command, *options);
  add_tenant_option(*command, options->tenant)
      ->description("Tenant of rows that have none");
  command
      ->add_option("--types", options->types,
                   "Event types of rows that have none, such as *")
      ->type_name("TYPES");
  command
      ->add_option("--profile", options->profile,
                   "Profile of rows that have none")
      ->type_name("NAME");
  command
      ->add_option("--column", options->renamed,
                   "Read a column as this field; repeatable")
      ->type_name("COLUMN=FIELD")
      ->allow_extra_args(false);
  command
      ->add_option("--ignore-column", options->ignored,
                   "Skip a column; repeatable")
      ->type_name("COLUMN")
      ->allow_extra_args(false);
  command->add_flag("--backslash-escapes", options->backslash_escapes,
                    "Decode the text format of PostgreSQL or MySQL");
}

void add_svix_import(CLI::App& parent, action& chosen) {
  const auto [command, options] = add_client_command<svix_import_options>(
      parent, chosen, "svix",
      "Copy applications, endpoints and event types from Svix",
      "  postrider import svix --from https://svix.example "
      "--from-token-file svix.token",
      import_svix);
  command->add_option("--from", options->from, "URL of the Svix server")
      ->type_name("URL")
      ->required();
  command
      ->add_option("--from-token-file", options->from_token_file,
                   "File with Svix's token; otherwise SVIX_AUTH_TOKEN is used")
      ->type_name("FILE");
  command
      ->add_option("--from-ca-file", options->from_ca_file,
                   "Trust this CA for the Svix server")
      ->type_name("FILE");
  command
      ->add_option("--concurrency", options->concurrency,
                   "Concurrent requests to Svix")
      ->type_name("N")
      ->check(CLI::Range(1, 64))
      ->capture_default_str();
  add_import_flags(*command, *options);
}

} // namespace

void add_import(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "import", "Import endpoints from Svix or a file");
  add_file_import(*noun, chosen);
  add_svix_import(*noun, chosen);
}

} // namespace postrider::app
