#include "cli/client/follow_operation.hpp"

#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/output.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/work_progress.hpp"
#include "node/process/stop_signals.hpp"

#include <fmt/format.h>

#include <cstdlib>

namespace postrider::app {

namespace {

constexpr std::chrono::milliseconds between_looks{250};

std::uint64_t count_in(const std::string& body, const char* name) {
  return std::strtoull(json_member(body, name).c_str(), nullptr, 10);
}

const char* verb_of_operation(const std::string& body) {
  return json_member(body, "kind") == "recover" ? "queued" : "replayed";
}

int print_end(const client_options& options, const std::string& body) {
  const auto state = required_member(body, "state");
  const auto skipped = count_in(body, "skipped");
  if (options.json)
    fmt::print("{}\n", body);
  else
    fmt::print(
        "{}: {} {}{}\n", state, count_in(body, "done"), verb_of_operation(body),
        skipped == 0
            ? ""
            : fmt::format(
                ", {} skipped: endpoint disabled or deleted, or event deleted",
                skipped));
  if (state == "cancelled")
    return exit_refused;
  if (state == "failed")
    return exit_failed;
  return skipped == 0 ? exit_done : exit_partly;
}

} // namespace

int follow_operation(api_session& api, const client_options& options,
                     const std::string& started) {
  const auto id = required_member(started, "id");
  const auto path = "/v1/operations/" + path_segment(id);
  stop_signals signals;
  auto body = started;
  {
    work_progress shown{options, verb_of_operation(started),
                        count_in(started, "total")};
    while (json_member(body, "state") == "running") {
      if (signals.wait_for(between_looks)) {
        throw failure{exit_interrupted,
                      fmt::format("{} continues in the background\n"
                                  "try: postrider operations cancel {}",
                                  id, id)};
      }
      try {
        body = api.get(path);
      } catch (const failure& error) {
        throw error.with_note(
            fmt::format("{0} continues in the background: do not start it "
                        "again\ntry: postrider operations get {0}",
                        id));
      }
      shown.advance_to(count_in(body, "done"));
    }
  }
  return print_end(options, body);
}

} // namespace postrider::app
