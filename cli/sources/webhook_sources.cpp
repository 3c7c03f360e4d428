#include "cli/sources/webhook_sources.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/print_saved.hpp"
#include "cli/listen/signing_secret.hpp"
#include "sources/webhook/settings.hpp"

#include <algorithm>
#include <chrono>

namespace postrider::app {

namespace {

struct webhook_source_options : get_options {
  std::string tenant;
  std::string provider;
  std::string secret_file;
  std::string algorithm;
  std::string rate;
  std::string max_body;
  std::chrono::milliseconds tolerance{0};
  std::chrono::milliseconds grace{0};
  webhook::settings texts; ///< its text settings and `forward_headers`
};

struct rejection_list_options : list_options {
  std::string id;
};

std::string webhook_source_json(const webhook_source_options& options) {
  api::json_writer out;
  out.begin_object();
  out.text_if("tenant", options.tenant).text_if("provider", options.provider);
  if (!options.secret_file.empty())
    out.key("secret").string( // SendGrid's key may be in PEM
        options.provider == "sendgrid"
            ? read_secret_text("--secret-file", options.secret_file)
            : read_secret_line("--secret-file", options.secret_file));
  const auto write_duration = [&](const char* option, const char* name,
                                  std::chrono::milliseconds value) {
    if (options.given.contains(option))
      out.key(name).number(
          std::chrono::ceil<std::chrono::seconds>(value).count());
  };
  write_duration("--grace", "grace_seconds", options.grace);
  write_duration("--tolerance", "tolerance_seconds", options.tolerance);
  write_number_or_none(out, "rate", options.rate);
  write_size_or_none(out, "max_body_bytes", options.max_body);
  out.text_if("algorithm", options.algorithm);
  for (const auto& setting : webhook::text_settings)
    out.text_if(setting.name, options.texts.*setting.value);
  out.key("forward_headers").begin_array();
  for (const auto& name : options.texts.forward_headers)
    out.string(name);
  return out.end_array().end_object().take();
}

int put_webhook_source(const webhook_source_options& options) {
  const auto body = webhook_source_json(options);
  api_session api{options};
  print_saved(options,
              api.call("PUT", "/v1/sources/" + path_segment(options.id), body));
  return exit_done;
}

int list_rejections(const rejection_list_options& options) {
  return print_list(options,
                    "/v1/sources/" + path_segment(options.id) + "/rejections",
                    {{"AT", "at"},
                     {"REASON", "reason"},
                     {"COUNT", "count"},
                     {"ADDRESS", "address"},
                     {"DETAIL", "detail"}});
}

void add_webhook_options(CLI::App& command, webhook_source_options& into) {
  const auto choice = [](const auto& names) {
    return one_of({names.begin(), names.end()});
  };
  add_tenant_option(command, into.tenant)
      ->description("Tenant whose events the source publishes");
  command
      .add_option("--provider", into.provider,
                  fmt::format("{}", fmt::join(webhook::provider_names, ", ")))
      ->required()
      ->check(choice(webhook::provider_names))
      ->type_name("PROVIDER");
  command
      .add_option("--secret-file", into.secret_file,
                  "The provider's secret; without it, the current one stays")
      ->type_name("FILE");
  add_duration_option(command, "--grace", into.grace,
                      "How long the replaced secret is accepted (default 24h)",
                      {.min = {}});
  add_duration_option(command, "--tolerance", into.tolerance,
                      "Allowed age of a signed timestamp (default 5m)");
  command.add_option("--rate", into.rate, "Requests per second and node")
      ->check(number_or_none())
      ->type_name("N");
  command
      .add_option("--max-body", into.max_body,
                  "Maximum size of a body (default: the provider's)")
      ->check(size_or_none())
      ->type_name("SIZE");
  command
      .add_option("--forward-header", into.texts.forward_headers,
                  "Also forward this header; repeatable")
      ->allow_extra_args(false)
      ->type_name("NAME");
  command
      .add_option("--algorithm", into.algorithm,
                  "hmac: sha256 (default), sha1 or sha512")
      ->check(choice(webhook::digest_names))
      ->type_name("HASH");
  for (const auto& setting : webhook::text_settings) {
    auto option = fmt::format("--{}", setting.name);
    std::ranges::replace(option, '_', '-');
    command
        .add_option(option, into.texts.*setting.value,
                    fmt::format("{}{}{}", setting.only_for,
                                setting.only_for.empty() ? "" : ": ",
                                setting.help))
        ->type_name("TEXT");
  }
}

} // namespace

void add_webhook_source_commands(CLI::App& sources, action& chosen) {
  auto [putting, put_given] = add_client_command<webhook_source_options>(
      sources, chosen, "put",
      "Create or replace a source that receives webhooks at /in/ID",
      "  postrider sources put github --tenant acme --provider github \\\n"
      "    --secret-file github.secret",
      put_webhook_source);
  putting->alias("create");
  add_id(*putting, put_given->id, "Source name: letters, digits and _ - . :");
  add_webhook_options(*putting, *put_given);
  auto [listing, list_given] = add_client_command<rejection_list_options>(
      sources, chosen, "rejections",
      "List the requests that a webhook source recently rejected",
      "  postrider sources rejections github", list_rejections);
  add_id(*listing, list_given->id, "Source name");
  add_limit_options(*listing, *list_given);
}

} // namespace postrider::app
