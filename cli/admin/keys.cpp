#include "api/common/rfc3339.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/problem_text.hpp"

#include <chrono>

namespace postrider::app {

namespace {

using std::chrono::milliseconds;

std::string path_of_key(const std::string& id) {
  return "/v1/api-keys/" + path_segment(id);
}

struct key_options : client_options {
  std::string name;
  std::vector<std::string> scopes;
  std::string tenant;
  milliseconds expires{0};
};

int create_key(const key_options& options) {
  api::json_writer out;
  out.begin_object();
  out.text_if("name", options.name);
  out.key("scopes").begin_array();
  for (const auto& one : options.scopes)
    out.string(one);
  out.end_array();
  out.text_if("tenant", options.tenant);
  if (options.expires.count() > 0)
    out.key("expires_at")
        .string(api::to_rfc3339(std::chrono::time_point_cast<milliseconds>(
            std::chrono::system_clock::now() + options.expires)));
  out.end_object();
  api_session api{options};
  print_object(options,
               having("id", api.call("POST", "/v1/api-keys", out.take())));
  if (!options.quiet)
    fmt::print(stderr, "the key is shown only once: save it now\n");
  return exit_done;
}

int delete_key(const get_options& options) {
  return confirm_and_delete(
      options, path_of_key(options.id),
      fmt::format("delete the key {}; requests that use it will be rejected",
                  options.id));
}

} // namespace

void add_keys(CLI::App& root, action& chosen) {
  auto* noun = add_noun(root, "keys", "Manage API keys");
  add_list_command(*noun, chosen, "list", "List API keys, newest first",
                   "  postrider keys list", "/v1/api-keys",
                   {{"ID", "id"},
                    {"NAME", "name"},
                    {"SCOPES", "scopes"},
                    {"TENANT", "tenant"},
                    {"CREATED", "created_at"},
                    {"EXPIRES", "expires_at"}},
                   {tenant_list_filter});
  add_get_command(*noun, chosen, "get", "Show an API key's permissions",
                  "  postrider keys get key_…", "/v1/api-keys/{}",
                  "Key ID (not the secret key)");
  auto [making, given] = add_client_command<key_options>(
      *noun, chosen, "create", "Create an API key and print it once",
      "  postrider keys create --name shop --scopes ingest --tenant acme\n"
      "  postrider keys create --name ci --scopes ingest,read --expires 720h",
      create_key);
  making->add_option("--name", given->name, "Human-readable label")
      ->type_name("TEXT");
  making
      ->add_option("--scopes", given->scopes,
                   "Scopes to grant: ingest, read, manage, admin")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->required()
      ->check(one_of({"ingest", "read", "manage", "admin"}))
      ->type_name("SCOPE");
  add_tenant_option(*making, given->tenant)
      ->description("Restrict the key to this tenant");
  add_duration_option(*making, "--expires", given->expires,
                      "Key lifetime (default: never expires)",
                      {.max = max_age});
  auto [removing, remove_given] = add_client_command<get_options>(
      *noun, chosen, "delete", "Delete an API key; takes effect within 4 s",
      "  postrider keys delete key_…\n"
      "  postrider keys delete key_… --yes",
      delete_key);
  add_id(*removing, remove_given->id, "Key ID (not the secret key)");
}

} // namespace postrider::app
