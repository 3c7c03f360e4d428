#include "api/api_client.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/print_saved.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/endpoints/field_options.hpp"
#include "cli/listen/signing_secret.hpp"

#include <tuple>

namespace postrider::app {

namespace {

/// The members of an endpoint, as far as they were given.
struct endpoint_options : client_options {
  std::string id;
  std::string tenant;
  std::string uid;
  std::vector<field_writer> fields;
  std::string secret_file;
  std::string auth_file;
  std::string certificate_file;
  std::string key_file;
};

void write_certificate(api::json_writer& out, const endpoint_options& options) {
  const auto& [certificate, key] =
      std::tie(options.certificate_file, options.key_file);
  if (certificate == "none") {
    if (!key.empty() && key != "none")
      throw failure{
          exit_usage,
          "--client-key cannot be used with --client-certificate none"};
    out.key("client_certificate").null();
    return;
  }
  if (certificate.empty() != key.empty())
    throw failure{
        exit_usage,
        "--client-certificate and --client-key must be used together"};
  if (certificate.empty())
    return;
  out.key("client_certificate").begin_object();
  out.key("certificate")
      .string(read_option_file("--client-certificate", certificate));
  out.key("key").string(read_option_file("--client-key", key));
  out.end_object();
}

std::string body_of(const endpoint_options& options) {
  api::json_writer out;
  out.begin_object();
  out.text_if("tenant", options.tenant);
  out.text_if("uid", options.uid);
  for (const auto& write : options.fields)
    write(out);
  if (!options.secret_file.empty())
    out.key("secret").string(
        read_secret_line("--secret-file", options.secret_file));
  write_certificate(out, options);
  out.end_object();
  return with_auth_file(out.take(), options.auth_file);
}

int create(const endpoint_options& options) {
  api_session api{options};
  print_saved(options, having("id", api.call("POST", "/v1/endpoints",
                                             body_of(options))));
  if (options.secret_file.empty() && !options.quiet)
    fmt::print(stderr, "give the secret to the receiver\n");
  return exit_done;
}

/// The API calls the receiver's address `url`, so `--url` is easily mistaken
/// for `--target`. That would send the API key to the receiver.
void require_node_at_url(client_options options) {
  options.token_file.clear();
  options.config.clear();
  const auto probe = api_session{options}.client().call("GET", "/v1/nodes");
  const int status = probe.status;
  // A gateway may check the key itself, or add one.
  if (status == 0 || status == 401 || status == 403 || status == 429
      || (status == 200 && probe.body.find(R"("data":[)") != std::string::npos))
    return;
  // A proxy's node may be down.
  if (status >= 500)
    throw failure_of(status, probe.body);
  throw failure{exit_usage, "--url is not the address of a Postrider node\n"
                            "try: --target URL to change the endpoint's URL"};
}

int update(const endpoint_options& options) {
  const auto body = body_of(options);
  if (body == "{}")
    throw failure{exit_usage, "no changes specified\n"
                              "try: --target URL, or postrider endpoints "
                              "update --help"};
  if (options.given.contains("--url") && !options.given.contains("--target"))
    require_node_at_url(options);
  api_session api{options};
  print_saved(options,
              having("id", api.call("PATCH",
                                    "/v1/endpoints/" + path_segment(options.id),
                                    body)));
  return exit_done;
}

void add_credentials(CLI::App& verb, endpoint_options& into) {
  verb.add_option("--auth-file", into.auth_file,
                  "Credentials for the receiver: a file with the auth field as "
                  "JSON, or none")
      ->type_name("FILE");
  verb.add_option("--client-certificate", into.certificate_file,
                  "Client certificate for mutual TLS (PEM), or none")
      ->type_name("FILE");
  verb.add_option("--client-key", into.key_file,
                  "Private key of the client certificate (PEM)")
      ->type_name("FILE");
}

} // namespace

void add_endpoint_changes(CLI::App& endpoints, action& chosen) {
  auto [making, make_given] = add_client_command<endpoint_options>(
      endpoints, chosen, "create",
      "Create an endpoint and print its signing secret",
      "  postrider endpoints create https://example.com/hooks --tenant acme "
      "\\\n"
      "    --types order.paid,order.cancelled",
      create);
  add_tenant_option(*making, make_given->tenant)
      ->description("Tenant that owns the endpoint")
      ->required();
  making->add_option("--uid", make_given->uid, "Your own ID for the endpoint")
      ->type_name("ID");
  make_given->fields = add_field_options(*making, true);
  add_credentials(*making, *make_given);
  making
      ->add_option("--secret-file", make_given->secret_file,
                   "Use this signing secret instead of generating one")
      ->type_name("FILE");
  auto [changing, change_given] = add_client_command<endpoint_options>(
      endpoints, chosen, "update", "Update only the specified fields",
      "  postrider endpoints update ep_… --max-in-flight 8 --retry shop\n"
      "  postrider endpoints update ep_… --target https://example.com/new",
      update);
  add_id(*changing, change_given->id, "Endpoint ID");
  change_given->fields = add_field_options(*changing, false);
  add_credentials(*changing, *change_given);
}

} // namespace postrider::app
