#include "api/common/rfc3339.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/recent_attempts.hpp"
#include "core/ascii.hpp"
#include "core/attempt.hpp"
#include "node/process/stop_signals.hpp"

#include <cstdio>

namespace postrider::app {

namespace {

struct tail_options : client_options {
  std::string tenant;
  std::string endpoint;
  std::string outcome;
  std::string status;
  std::size_t last = 10;
  std::size_t count = 0;
  std::chrono::milliseconds interval{1'000};
};

/// `503`, `5xx`, or the name of an error.
bool wanted(const tail_options& options, std::string_view row) {
  if (options.status.empty())
    return true;
  const auto status = json_member(row, "status_code");
  if (options.status.ends_with("xx") && options.status.size() == 3)
    return status.starts_with(options.status.front());
  return options.status == status
         || options.status == json_member(row, "error");
}

/// The API parameter for `--status`, which must be able to match.
std::string_view status_parameter(const std::string& status) {
  if (status.size() == 3 && is_digit(status[0])) {
    if (status.ends_with("xx"))
      return "code_class";
    if (is_digit(status[1]) && is_digit(status[2]))
      return "code";
  }
  std::vector<std::string_view> errors;
  for (int i = 1; i <= static_cast<int>(attempt_error::internal); ++i)
    if (errors.emplace_back(to_string(static_cast<attempt_error>(i))) == status)
      return "error";
  throw failure{
      exit_usage,
      fmt::format("--status: \"{}\" is not a status (503, 5xx) or one of {}",
                  status, fmt::join(errors, ", "))};
}

bool show(const tail_options& options, std::string_view row) {
  if (options.json) {
    fmt::print("{}\n", row);
  } else {
    const auto cell = [&](std::string_view member) {
      return shown_member(row, member);
    };
    const auto outcome = cell("outcome");
    const auto* form = options.plain ? "{}\t{}\t{}\t{}\t{}\t{}\t{}\n"
                                     : "{}  {} {:<18} {:>6} ms  #{}  {}  {}\n";
    const auto padding =
        options.plain
            ? ""
            : std::string(10 - std::min<std::size_t>(10, outcome.size()), ' ');
    fmt::print(fmt::runtime(form), cell("ended_at"),
               tinted(outcome, coloured(options)) + padding,
               cell("status_code|error"), cell("duration_ms"), cell("number"),
               cell("endpoint"), cell("delivery"));
  }
  return std::fflush(stdout) == 0;
}

int follow(const tail_options& options) {
  stop_signals signals; // before the client's thread
  api_session api{options};
  query_text query;
  query.add("tenant", options.tenant)
      .add("endpoint", options.endpoint)
      .add("outcome", options.outcome);
  auto history = query;
  if (!options.status.empty())
    history.add(status_parameter(options.status), options.status);
  recent_attempts recent{api, query.text(), history.text(), options.last};
  std::size_t shown = 0;
  do {
    const auto found = recent.next();
    if (found.cut && !options.quiet)
      fmt::print(stderr, "too many attempts to show: some were skipped\n");
    for (const auto& row : found.rows) {
      if (!wanted(options, row))
        continue;
      if (!show(options, row) || ++shown == options.count)
        return exit_done;
    }
  } while (!signals.wait_for(options.interval));
  return exit_done;
}

} // namespace

void add_tail(CLI::App& root, action& chosen) {
  auto [verb, given] = add_client_command<tail_options>(
      root, chosen, "tail", "Show attempts as they finish, until Ctrl-C",
      "  postrider tail --outcome failed\n"
      "  postrider tail --endpoint ep_… --status 5xx\n"
      "  postrider tail --last 0 --json | jq .status_code",
      follow);
  add_tenant_option(*verb, given->tenant);
  add_endpoint_option(*verb, given->endpoint);
  verb->add_option("--outcome", given->outcome, "Filter by outcome")
      ->check(one_of({"succeeded", "failed", "cancelled"}))
      ->type_name("OUTCOME");
  verb->add_option("--status", given->status,
                   "Filter by status (503, 5xx) or error (connect_refused)")
      ->type_name("STATUS");
  verb->add_option("--last", given->last,
                   "Number of earlier attempts to show first")
      ->check(CLI::Range(std::size_t{0}, std::size_t{250}))
      ->type_name("N")
      ->capture_default_str();
  verb->add_option("--count", given->count, "Exit after this many attempts")
      ->type_name("N");
  add_duration_option(*verb, "--interval", given->interval,
                      "Poll interval (default 1s)");
}

} // namespace postrider::app
