#include "cli/client/client_command.hpp"
#include "cli/client/confirm.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/time_argument.hpp"
#include "cli/client/work_progress.hpp"
#include "cli/deliveries/result_filter.hpp"

#include <cstdlib>

namespace postrider::app {

namespace {

struct dead_letter_options : list_options {
  std::string tenant;
  std::string endpoint;
  std::string type;
  result_filter result;
  std::string reason;
  std::string since;
  std::string until;
  std::optional<std::int64_t> expected;
  bool dry_run = false;
  bool reset = false;
};

/// Times are fixed once: the count and the work see the same ones.
std::vector<std::pair<std::string, std::string>>
filter_of(const dead_letter_options& options) {
  std::vector<std::pair<std::string, std::string>> out;
  const auto add = [&](const char* name, const std::string& value) {
    if (!value.empty())
      out.emplace_back(name, value);
  };
  add("tenant", options.tenant);
  add("endpoint", options.endpoint);
  add("type", options.type);
  add(options.result.code.ends_with("xx") ? "code_class" : "code",
      options.result.code);
  add("error", options.result.error);
  add("reason", options.reason);
  add("since", time_argument("--since", options.since));
  add("until", time_argument("--until", options.until));
  return out;
}

std::string query_of(const dead_letter_options& options) {
  query_text query;
  for (const auto& [name, value] : filter_of(options))
    query.add(name, value);
  return query.text();
}

int list(const dead_letter_options& options) {
  return print_list(options, "/v1/dead-letters" + query_of(options),
                    {{"ENDED", "ended_at"},
                     {"ERROR", "error"},
                     {"REASON", "reason"},
                     {"ATTEMPTS", "attempts"},
                     {"ENDPOINT", "endpoint"},
                     {"EVENT", "event"},
                     {"ID", "id"}});
}

int summary(const dead_letter_options& options) {
  api_session api{options};
  const auto body =
      having("data", api.get("/v1/dead-letters/summary" + query_of(options)));
  if (options.json) {
    fmt::print("{}\n", body);
    return exit_done;
  }
  list_output out{options,
                  {{"COUNT", "count"},
                   {"ERROR", "error"},
                   {"ENDPOINT", "endpoint"},
                   {"TENANT", "tenant"},
                   {"OLDEST", "oldest_at"},
                   {"NEWEST", "newest_at"}}};
  for_each_row(body, [&](std::string_view row) { out.add(row); });
  out.finish(false);
  if (!options.quiet && out.rows() > 0)
    fmt::print(stderr, "{} dead letters in {} groups\n",
               json_member(body, "count"), json_member(body, "groups"));
  return exit_done;
}

std::int64_t number_in(const std::string& body, const char* name) {
  return std::strtoll(json_member(body, name).c_str(), nullptr, 10);
}

/// `verb` is the last part of the route.
int treat(const dead_letter_options& options, const std::string& verb) {
  api_session api{options};
  const auto filter = filter_of(options);
  query_text query;
  std::string members;
  for (const auto& [name, value] : filter) {
    query.add(name, value);
    members += fmt::format("\"{}\":{},", name,
                           name == "code" ? value : json_quote(value));
  }
  if (options.reset)
    members += R"("reset":true,)";
  const std::int64_t count = std::stoll(required_member(
      api.get("/v1/dead-letters/summary" + query.text()), "count"));
  const auto past = verb == "purge" ? "purged" : "retried";
  check_expected(count, options.expected);
  if (options.dry_run || count == 0) {
    if (!options.json)
      fmt::print("{} dead letters to {}\n", count, verb);
    else if (options.dry_run)
      fmt::print("{{\"would_{}\":{}}}\n", verb, count);
    else
      fmt::print("{{\"{}\":0,\"skipped\":0}}\n", past);
    return exit_done;
  }
  confirm(options,
          fmt::format("{} {} dead letter{}{}", verb, count,
                      count == 1 ? "" : "s",
                      verb == "purge" ? " permanently" : ""),
          count, options.expected);
  std::int64_t done = 0;
  std::int64_t skipped = 0;
  try {
    work_progress shown{options, past, static_cast<std::uint64_t>(count)};
    auto next = fmt::format("\"expect_count\":{}", count);
    do {
      const auto body = api.call("POST", "/v1/dead-letters/" + verb,
                                 fmt::format("{{{}{}}}", members, next));
      done += std::stoll(required_member(body, past));
      skipped += number_in(body, "skipped");
      const auto cursor = json_member(body, "next_cursor");
      next = cursor.empty() ? ""
                            : fmt::format("\"cursor\":{}", json_quote(cursor));
      shown.advance_to(static_cast<std::uint64_t>(done + skipped));
    } while (!next.empty());
  } catch (const failure& error) {
    if (done == 0)
      throw;
    throw error.with_note(
        fmt::format("at least {} of {} were {}\ntry: the same command for the "
                    "rest; --dry-run counts them",
                    done, count, past));
  }
  if (options.json)
    fmt::print("{{\"{}\":{},\"skipped\":{}}}\n", past, done, skipped);
  else
    fmt::print("{} {}{}\n", past, done,
               skipped == 0
                   ? ""
                   : fmt::format(", {} skipped: changed concurrently, endpoint "
                                 "disabled or deleted, or payload deleted",
                                 skipped));
  return skipped == 0 ? exit_done : exit_partly;
}

int retry(const dead_letter_options& options) {
  return treat(options, "retry");
}

int purge(const dead_letter_options& options) {
  return treat(options, "purge");
}

void add_filter(CLI::App& verb, dead_letter_options& into) {
  add_tenant_option(verb, into.tenant);
  add_endpoint_option(verb, into.endpoint);
  add_type_option(verb, into.type);
  add_result_options(verb, into.result);
  add_reason_option(verb, into.reason);
  verb.add_option("--since", into.since, "Dead-lettered since this time or age")
      ->type_name("TIME");
  verb.add_option("--until,--older-than", into.until,
                  "Dead-lettered before this time")
      ->type_name("TIME");
}

} // namespace

void add_dead_letters(CLI::App& root, action& chosen) {
  auto* noun = add_noun(
      root, "dead-letters",
      "Manage failed deliveries that have not been retried or replayed");
  const auto add = [&](const char* name, const char* description,
                       const char* examples,
                       int (*work)(const dead_letter_options&)) {
    auto made = add_client_command<dead_letter_options>(
        *noun, chosen, name, description, examples, work);
    add_filter(*made.command, *made.options);
    return made;
  };
  const auto add_treatment =
      [&](const client_command<dead_letter_options>& to) {
        to.command
            ->add_option("--expect", to.options->expected,
                         "Abort unless exactly this many match")
            ->type_name("N");
        to.command->add_flag("--dry-run", to.options->dry_run,
                             "Count matches without changing anything");
      };
  const auto listing =
      add("list", "List dead letters, newest first",
          "  postrider dead-letters list --error timeout_response\n"
          "  postrider dead-letters list --tenant acme --since 24h",
          list);
  add_limit_options(*listing.command, *listing.options);
  add("summary", "Count dead letters by endpoint and error",
      "  postrider dead-letters summary --tenant acme", summary);
  const auto retrying =
      add("retry", "Retry dead letters, with three more attempts each",
          "  postrider dead-letters retry --endpoint ep_…\n"
          "  postrider dead-letters retry --error http_5xx --yes --expect 120",
          retry);
  add_treatment(retrying);
  retrying.command->add_flag("--reset", retrying.options->reset,
                             "Restart the retry schedule from zero attempts");
  add_treatment(
      add("purge", "Delete dead letters and their history; events are kept",
          "  postrider dead-letters purge --older-than 30d --dry-run\n"
          "  postrider dead-letters purge --tenant acme --yes --expect 12",
          purge));
}

} // namespace postrider::app
