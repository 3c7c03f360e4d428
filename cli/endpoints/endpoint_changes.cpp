#include "cli/endpoints/endpoint_changes.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/listen/signing_secret.hpp"
#include "config/secret.hpp"

#include <optional>
#include <tuple>

namespace postrider::app {

namespace {

/// The members of an endpoint, as far as they were given.
struct endpoint_options : client_options {
  std::string id;
  std::string tenant;
  std::string uid;
  std::string target;
  std::vector<std::string> types;
  std::optional<std::string> description;
  std::string ordering;
  std::string ordering_key;
  std::string retry;
  std::vector<std::string> headers;
  std::optional<int> max_in_flight;
  std::string rate;
  std::string retry_statuses;
  std::string health_policy;
  std::chrono::milliseconds request_timeout{0};
  std::chrono::milliseconds connect_timeout{0};
  std::string secret_file;
  std::string signature;
  std::string auth_file;
  std::string certificate_file;
  std::string key_file;
};

void write_headers(api::json_writer& out,
                   const std::vector<std::string>& headers) {
  if (headers.empty())
    return;
  out.key("headers").begin_object();
  for (const auto& one : headers) {
    const auto colon = one.find(':');
    if (colon == std::string::npos)
      throw failure{exit_usage, fmt::format("--header: \"{}\" is not a valid "
                                            "header: expected \"Name: value\"",
                                            one)};
    out.key(one.substr(0, colon));
    const auto value = one.find_first_not_of(" \t", colon + 1);
    if (value == std::string::npos)
      out.null();
    else
      out.string(one.substr(value));
  }
  out.end_object();
}

std::string file_of(const std::string& option, const std::string& name) {
  const auto content =
      config::read_secret_file(name, config::process_environment());
  if (!content.fault.empty())
    throw failure{exit_usage, fmt::format("{} {}", option, content.fault)};
  return content.text;
}

void write_certificate(api::json_writer& out, const endpoint_options& options) {
  const auto& [certificate, key] =
      std::tie(options.certificate_file, options.key_file);
  if (certificate == "none") {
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
  out.key("certificate").string(file_of("--client-certificate", certificate));
  out.key("key").string(file_of("--client-key", key));
  out.end_object();
}

/// Adds the JSON of the file as it stands to an object.
std::string with_auth(std::string object, const std::string& file) {
  if (file.empty())
    return object;
  const auto auth = file == "none" ? "null" : file_of("--auth-file", file);
  if (const auto why = json_fault(auth); !why.empty())
    throw failure{
        exit_usage,
        fmt::format("--auth-file: {} is not valid JSON: {}", file, why)};
  object.pop_back();
  return object + (object.size() > 1 ? "," : "") + "\"auth\":" + auth + "}";
}

std::string body_of(const endpoint_options& options) {
  api::json_writer out;
  out.begin_object();
  out.text_if("tenant", options.tenant);
  out.text_if("uid", options.uid);
  out.text_if("url", options.target);
  if (!options.types.empty()) {
    out.key("types").begin_array();
    for (const auto& one : options.types)
      out.string(one);
    out.end_array();
  }
  if (options.description)
    out.key("description").string(*options.description);
  out.text_if("ordering", options.ordering);
  out.text_if("ordering_key", options.ordering_key);
  out.text_if("retry", options.retry);
  write_headers(out, options.headers);
  if (options.max_in_flight)
    out.key("max_in_flight").number(*options.max_in_flight);
  write_number_or_none(out, "rate", options.rate);
  if (options.retry_statuses == "none")
    out.key("retry_statuses").null();
  else
    out.text_if("retry_statuses", options.retry_statuses);
  out.text_if("health_policy", options.health_policy);
  if (options.request_timeout.count() > 0)
    out.key("timeout_seconds").seconds(options.request_timeout.count());
  if (options.connect_timeout.count() > 0)
    out.key("connect_timeout_seconds").seconds(options.connect_timeout.count());
  if (!options.secret_file.empty())
    out.key("secret").string(
        read_secret_line("--secret-file", options.secret_file));
  out.text_if("signature", options.signature);
  write_certificate(out, options);
  out.end_object();
  return with_auth(out.take(), options.auth_file);
}

int create(const endpoint_options& options) {
  api_session api{options};
  print_object(options, api.call("POST", "/v1/endpoints", body_of(options)));
  if (options.secret_file.empty() && !options.quiet)
    fmt::print(stderr, "give the secret to the receiver\n");
  return exit_done;
}

int update(const endpoint_options& options) {
  const auto body = body_of(options);
  if (body == "{}")
    throw failure{exit_usage, "no changes specified\n"
                              "try: postrider endpoints update --help"};
  api_session api{options};
  print_object(
      options,
      api.call("PATCH", "/v1/endpoints/" + path_segment(options.id), body));
  return exit_done;
}

void add_members(CLI::App& verb, endpoint_options& into) {
  verb.add_option("--types", into.types,
                  "Event types, such as order.paid, order.* or *")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("TYPE");
  verb.add_option("--description", into.description, "Human-readable label")
      ->type_name("TEXT");
  verb.add_option("--ordering", into.ordering, "Ordering of first attempts")
      ->check(one_of({"fifo", "none"}))
      ->type_name("HOW");
  verb.add_option("--ordering-key", into.ordering_key,
                  "How events are grouped into ordered streams")
      ->check(one_of({"endpoint", "event"}))
      ->type_name("WHAT");
  verb.add_option("--retry", into.retry,
                  "Retry policy name, or a schedule such as \"5s 1m 1h "
                  "attempts=5 jitter=20%\"")
      ->type_name("POLICY");
  verb.add_option("--header", into.headers,
                  "Custom header, \"Name: value\"; omit the value to remove it")
      ->allow_extra_args(false)
      ->type_name("HEADER");
  verb.add_option("--max-in-flight", into.max_in_flight,
                  "Maximum concurrent requests")
      ->type_name("N");
  verb.add_option("--rate", into.rate, "Maximum requests per second, or none")
      ->check(number_or_none())
      ->type_name("N");
  verb.add_option("--retry-statuses", into.retry_statuses,
                  "Statuses to retry, such as 408,429,500-599,!501, or none")
      ->type_name("STATUSES");
  verb.add_option("--health-policy", into.health_policy,
                  "Circuit breaker policy, such as default or shop")
      ->type_name("POLICY");
  verb.add_option("--signature", into.signature,
                  "Signature scheme, such as \"v1 v1a\" or "
                  "\"header=X-Signature stamp=s\"")
      ->type_name("WORDS");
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
  add_duration_option(verb, "--request-timeout", into.request_timeout,
                      "Request timeout");
  add_duration_option(verb, "--connect-timeout", into.connect_timeout,
                      "Connect timeout");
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
  making->add_option("target", make_given->target, "Destination URL")
      ->required()
      ->type_name("URL");
  add_tenant_option(*making, make_given->tenant)
      ->description("Tenant that owns the endpoint")
      ->required();
  making->add_option("--uid", make_given->uid, "Your own ID for the endpoint")
      ->type_name("ID");
  add_members(*making, *make_given);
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
  changing->add_option("--target", change_given->target, "Destination URL")
      ->type_name("URL");
  add_members(*changing, *change_given);
}

} // namespace postrider::app
