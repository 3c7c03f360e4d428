#include "cli/client/client_command.hpp"
#include "cli/client/print_saved.hpp"
#include "cli/listen/signing_secret.hpp"

#include <nlohmann/json.hpp>

#include <chrono>

namespace postrider::app {

namespace {

using std::chrono::seconds;

struct rotate_options : get_options {
  std::chrono::milliseconds grace = std::chrono::hours{24};
  bool at_once = false;
  bool dry_run = false;
  std::string secret_file;
  std::string scheme = "v1";
};

int rotate(const rotate_options& options) {
  api::json_writer out;
  out.begin_object();
  out.key("grace_seconds")
      .number(options.at_once
                  ? 0
                  : std::chrono::ceil<seconds>(options.grace).count());
  out.key("scheme").string(options.scheme);
  if (!options.secret_file.empty())
    out.key("secret").string(
        read_secret_line("--secret-file", options.secret_file));
  if (options.dry_run)
    out.key("dry_run").boolean(true);
  out.end_object();
  api_session api{options};
  const auto rotated = api.call(
      "POST",
      fmt::format("/v1/endpoints/{}/secret/rotate", path_segment(options.id)),
      out.take());
  print_saved(options, rotated);
  // A warning says itself when the receiver needs the secret.
  if (options.secret_file.empty() && !options.quiet && !options.dry_run
      && !nlohmann::json::parse(rotated).contains("warnings"))
    fmt::print(stderr, "give it to the receiver {}\n",
               options.at_once || options.grace.count() == 0
                   ? "now: the previous secrets have expired"
                   : "before the previous secrets expire");
  return exit_done;
}

} // namespace

void add_endpoint_secret(CLI::App& endpoints, action& chosen) {
  add_get_command(endpoints, chosen, "secret",
                  "Show an endpoint's signing secrets",
                  "  postrider endpoints secret ep_…",
                  "/v1/endpoints/{}/secret", "Endpoint ID");
  add_get_command(endpoints, chosen, "public-key",
                  "Show the public key that verifies v1a signatures",
                  "  postrider endpoints public-key ep_…",
                  "/v1/endpoints/{}/public-key", "Endpoint ID");
  auto [rotating, given] = add_client_command<rotate_options>(
      endpoints, chosen, "rotate-secret",
      "Rotate the signing secret, with a grace period for old ones",
      "  postrider endpoints rotate-secret ep_… --grace 2h\n"
      "  postrider endpoints rotate-secret ep_… --at-once   # it has leaked",
      rotate);
  add_id(*rotating, given->id, "Endpoint ID");
  auto* grace = add_duration_option(
      *rotating, "--grace", given->grace,
      "How long previous secrets keep signing (default 24h)", {.min = {}});
  rotating
      ->add_flag("--at-once", given->at_once,
                 "Expire previous secrets immediately")
      ->excludes(grace);
  rotating
      ->add_option("--secret-file", given->secret_file,
                   "Use this signing secret instead of generating one")
      ->type_name("FILE");
  rotating
      ->add_option("--scheme", given->scheme,
                   "Secret to rotate; v1a is the Ed25519 key pair")
      ->check(one_of({"v1", "v1a"}))
      ->type_name("SCHEME");
  rotating->add_flag("--dry-run", given->dry_run,
                     "Show expiry times and warnings without rotating");
}

} // namespace postrider::app
