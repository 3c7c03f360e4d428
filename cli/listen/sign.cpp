#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/printable.hpp"
#include "cli/client/whole_input.hpp"
#include "cli/command.hpp"
#include "cli/listen/signing_secret.hpp"
#include "cli/options.hpp"
#include "core/crypto/base64.hpp"
#include "core/crypto/ed25519.hpp"
#include "core/http/header.hpp"

#include <CLI/CLI.hpp>
#include <fmt/format.h>

#include <charconv>
#include <memory>

namespace postrider::app {

namespace {

using std::chrono::seconds;

constexpr std::int64_t latest = 253'402'300'799; ///< the end of the year 9999

std::chrono::sys_seconds now() {
  return std::chrono::time_point_cast<seconds>(
      std::chrono::system_clock::now());
}

std::optional<std::int64_t> number_of(const std::string& text) {
  std::int64_t value = 0;
  const auto* end = text.data() + text.size();
  const auto [stop, fault] = std::from_chars(text.data(), end, value);
  if (fault != std::errc{} || stop != end)
    return {};
  return value;
}

struct sign_options {
  std::string secret_file;
  std::string body = "-";
  std::string id;
  std::optional<std::int64_t> timestamp;
  bool json = false;
};

int sign(const sign_options& options) {
  const auto key = read_signing_key("--secret-file", options.secret_file);
  const auto body = binary_input("--body", options.body);
  const auto at = options.timestamp
                      ? std::chrono::sys_seconds{seconds{*options.timestamp}}
                      : now();
  const auto* form =
      options.json
          ? "{{\"webhook-id\":{},\"webhook-timestamp\":\"{}\","
            "\"webhook-signature\":\"{}\"}}\n"
          : "webhook-id: {}\nwebhook-timestamp: {}\nwebhook-signature: {}\n";
  fmt::print(fmt::runtime(form),
             options.json ? json_quote(options.id) : options.id,
             at.time_since_epoch().count(), key.sign(options.id, at, body));
  return exit_done;
}

struct verify_options {
  std::string secret_file;
  std::string public_key;
  std::string headers;
  std::string body = "-";
  std::chrono::milliseconds tolerance{300'000};
};

/// One header from `Name: value` lines, or from the output of `sign --json`.
std::string header_in(std::string_view lines, std::string_view name) {
  if (auto value = json_member(lines, name); !value.empty())
    return value;
  while (!lines.empty()) {
    const auto line = lines.substr(0, lines.find('\n'));
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    const auto colon = line.find(':');
    if (colon == line.npos
        || !same_header_name(trim_whitespace(line.substr(0, colon)), name))
      continue;
    if (const auto value = trim_whitespace(line.substr(colon + 1));
        !value.empty())
      return std::string{value};
  }
  throw failure{exit_not_met,
                fmt::format("verification failed: missing header {}", name)};
}

std::string_view checked_public_key(std::string_view argument) {
  constexpr std::string_view prefix = "whpk_";
  const auto key = trim_whitespace(argument);
  if (!key.starts_with(prefix)
      || decode_base64(key.substr(prefix.size())).value_or("").size() != 32)
    throw failure{exit_not_met, "verification failed: --public-key is not "
                                "whpk_ followed by 32 bytes in base64"};
  return key;
}

int verify(const verify_options& options) {
  if (options.secret_file.empty() == options.public_key.empty())
    throw failure{exit_usage, "specify either --secret-file or --public-key"};
  const auto headers =
      normalize_lines(whole_input("--headers", options.headers));
  const auto body = binary_input("--body", options.body);
  const auto id = header_in(headers, "webhook-id");
  const auto timestamp = header_in(headers, "webhook-timestamp");
  const auto signature = header_in(headers, "webhook-signature");
  const auto at = number_of(timestamp);
  if (!at || *at < 0 || *at > latest)
    throw failure{
        exit_not_met,
        "verification failed: webhook-timestamp is not a Unix time in seconds"};
  const auto signed_at = std::chrono::sys_seconds{seconds{*at}};
  bool fits = false;
  if (!options.public_key.empty())
    fits = verify_ed25519(checked_public_key(options.public_key), id, timestamp,
                          signature, body);
  else // as of its own time, so that a late one is told from a wrong one
    fits =
        verify_signature(read_signing_key("--secret-file", options.secret_file),
                         id, timestamp, signature, body, signed_at, seconds{1});
  if (!fits)
    throw failure{exit_not_met, "verification failed: no signature matches; "
                                "wrong secret or modified body"};
  if (std::chrono::abs(now() - signed_at) > options.tolerance)
    throw failure{exit_not_met,
                  fmt::format("verification failed: the timestamp is off by {} "
                              "s, the tolerance is {} s\n"
                              "try: --tolerance DURATION",
                              now().time_since_epoch().count() - *at,
                              options.tolerance.count() / 1'000)};
  fmt::print("verified {}\n", text_for(stdout, id));
  return exit_done;
}

} // namespace

void add_sign(CLI::App& root, action& chosen) {
  auto* verb = root.add_subcommand(
      "sign", "Sign a body as Standard Webhooks; prints the headers");
  auto options = std::make_shared<sign_options>();
  verb->add_option("--secret-file", options->secret_file,
                   "File with the endpoint's secret")
      ->required()
      ->type_name("FILE");
  verb->add_option("--id", options->id, "The webhook-id")
      ->required()
      ->type_name("ID");
  verb->add_option("--body", options->body, "Body file; - for standard input")
      ->type_name("FILE")
      ->capture_default_str();
  verb->add_option("--timestamp", options->timestamp,
                   "Unix time in seconds (default: now)")
      ->check(CLI::Range(std::int64_t{0}, latest))
      ->type_name("SECONDS");
  verb->add_flag("--json", options->json, "Print JSON");
  verb->footer("EXAMPLES\n"
               "  postrider sign --secret-file endpoint.secret --id msg_1 "
               "--body order.json");
  verb->callback(
      [&chosen, options] { chosen = [options] { return sign(*options); }; });
}

void add_verify(CLI::App& root, action& chosen) {
  auto* verb = root.add_subcommand(
      "verify", "Verify the signature of a received webhook");
  auto options = std::make_shared<verify_options>();
  verb->add_option("--secret-file", options->secret_file,
                   "File with the endpoint's secret")
      ->type_name("FILE");
  verb->add_option(
          "--public-key", options->public_key,
          "Verify v1a with this public key (whpk_…) instead of a secret")
      ->type_name("KEY");
  verb->add_option("--headers", options->headers,
                   "File of request headers, one per line")
      ->required()
      ->type_name("FILE");
  verb->add_option("--body", options->body, "Body file; - for standard input")
      ->type_name("FILE")
      ->capture_default_str();
  add_duration_option(*verb, "--tolerance", options->tolerance,
                      "Timestamp tolerance (default 5m)", {.max = max_age});
  verb->footer("Exit code 8 if verification fails.\n\n"
               "EXAMPLES\n"
               "  postrider verify --secret-file endpoint.secret --headers "
               "headers.txt --body body.json\n"
               "  postrider verify --secret-file s --headers h --tolerance 30d "
               "< body.json");
  verb->callback(
      [&chosen, options] { chosen = [options] { return verify(*options); }; });
}

} // namespace postrider::app
