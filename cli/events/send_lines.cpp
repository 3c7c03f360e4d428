#include "api/api_client.hpp"
#include "cli/client/failure.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/whole_input.hpp"
#include "cli/client/work_progress.hpp"
#include "cli/events/line_defaults.hpp"
#include "cli/events/send_options.hpp"
#include "cli/options.hpp"
#include "core/json/json_text.hpp"
#include "node/process/stop_signals.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <deque>
#include <thread>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t most_events = 500;
// Every node takes a request of 1 MiB.
constexpr std::size_t most_bytes = 1'000'000;
constexpr int most_tries = 8;
constexpr auto max_batch_delay = 1s;

/// Leaves the signal pending: it ends the process after the report.
void stop_if_interrupted() {
  sigset_t pending;
  ::sigpending(&pending);
  for (const int number : {SIGINT, SIGTERM}) {
    struct sigaction handling {};
    if (::sigismember(&pending, number) == 1
        && ::sigaction(number, nullptr, &handling) == 0
        && handling.sa_handler != SIG_IGN)
      throw failure{exit_interrupted, "interrupted"};
  }
}

class batches {
public:
  explicit batches(const send_options& options)
      : options_{options}, api_{options}, done_through_{options.skip} {}

  void add(std::uint64_t line, std::string event) {
    if (queue_.size() >= batch_limit_ || bytes_ + event.size() > most_bytes)
      flush();
    if (queue_.empty())
      due_ = std::chrono::steady_clock::now() + max_batch_delay;
    bytes_ += event.size();
    queue_.push_back({line, std::move(event)});
  }

  void flush() {
    while (!queue_.empty())
      send_batch(std::min(queue_.size(), batch_limit_));
    bytes_ = 0;
  }

  void flush_if_due() {
    if (std::chrono::steady_clock::now() >= due_)
      flush();
  }

  std::uint64_t sent() const { return accepted_ + duplicates_ + rejected_; }

  int finish() const {
    print_counts("");
    if (rejected_ == 0)
      return exit_done;
    if (rejected_ == sent())
      return exit_refused;
    complain("the other lines are stored: send only the rejected ones again");
    return exit_partly;
  }

  /// Reports what was stored before `error`, and where to resume.
  int stop(const failure& error) const {
    print_counts(fmt::format(",\"resume_skip\":{}", done_through_));
    std::fflush(stdout);
    if (done_through_ == 0 && in_doubt_through_ == 0) {
      complain(error.with_note("nothing was stored").what());
      return error.code();
    }
    const auto next = done_through_ + 1;
    auto note = fmt::format("{} events are stored; ", accepted_ + duplicates_);
    note += in_doubt_through_ == 0
                ? fmt::format("nothing from line {} on is", next)
                : fmt::format("lines {} to {} may be too, and those without an "
                              "id would then be stored twice",
                              next, in_doubt_through_);
    complain(fmt::format("{}\n{}\ntry: --skip {} resumes at line {}",
                         error.what(), note, done_through_, next));
    return error.code();
  }

private:
  struct queued_event {
    std::uint64_t line;
    std::string json;
  };

  static std::uint64_t count_in(std::string_view body, const char* name) {
    return std::strtoull(required_member(body, name).c_str(), nullptr, 10);
  }

  void print_counts(const std::string& more_fields) const {
    if (options_.json)
      fmt::print("{{\"accepted\":{},\"duplicates\":{},\"rejected\":{}{}}}\n",
                 accepted_, duplicates_, rejected_, more_fields);
    else
      fmt::print("{} accepted, {} duplicates, {} rejected\n", accepted_,
                 duplicates_, rejected_);
  }

  void send_batch(std::size_t count) {
    const auto answer = post(count);
    if (answer.status == 413 && count > 1) { // api.max_batch, or a proxy
      batch_limit_ = count / 2;
      return;
    }
    if (answer.status == 0)
      throw failure{exit_unreachable, fmt::format("{} is not responding ({})",
                                                  api_.url(), answer.fault)};
    if (answer.status != 200 || !is_json_object(answer.body))
      throw failure_of(answer.status, answer.body);
    accepted_ += count_in(answer.body, "accepted");
    duplicates_ += count_in(answer.body, "duplicates");
    rejected_ += count_in(answer.body, "rejected");
    done_through_ = std::exchange(in_doubt_through_, 0);
    report(answer.body);
    queue_.erase(queue_.begin(),
                 queue_.begin() + static_cast<std::ptrdiff_t>(count));
  }

  /// Retries only what was certainly not stored.
  api_answer post(std::size_t count) {
    const std::string path = "/v1/events/batch";
    std::string body = "[";
    for (std::size_t i = 0; i < count; ++i)
      body += queue_[i].json + (i + 1 < count ? ',' : ']');
    for (int tries = 1;; ++tries) {
      stop_if_interrupted();
      auto answer = api_.client().call("POST", path, body);
      api_.log("POST", path, answer);
      const auto code = json_member(answer.body, "code");
      const bool busy = code == "overloaded" || code == "draining";
      const bool not_stored = busy
                              || (answer.status >= 300 && answer.status < 500)
                              || answer.fault.starts_with("connect_")
                              || answer.fault.starts_with("dns_");
      in_doubt_through_ = not_stored ? 0 : queue_[count - 1].line;
      if (!busy || tries == most_tries)
        return answer;
      std::this_thread::sleep_for(std::min(100ms * (1 << tries), 5'000ms));
    }
  }

  void report(const std::string& answer) const {
    const auto read = api::read_json(answer);
    for (const auto& member : api::members_of(std::get<api::json_value>(read)))
      if (member.key == "results" && member.value.kind == api::json_kind::array)
        for (const auto& one : api::elements_of(member.value))
          if (one.kind == api::json_kind::object)
            report_one(one);
  }

  void report_one(const api::json_value& result) const {
    for (const auto& member : api::members_of(result))
      if (member.key == "problem") {
        const auto index = count_in(result.text, "index");
        const auto status = json_member(member.value.text, "status");
        complain(fmt::format(
            "line {}: {}", index < queue_.size() ? queue_[index].line : 0,
            failure_of(std::atoi(status.c_str()), member.value.text).what()));
      }
  }

  const send_options& options_;
  api_session api_;
  std::deque<queued_event> queue_;
  std::size_t bytes_ = 0;
  std::size_t batch_limit_ = most_events;
  std::chrono::steady_clock::time_point due_;
  std::uint64_t done_through_;         ///< the last line with a known result
  std::uint64_t in_doubt_through_ = 0; ///< the last that may be stored, or 0
  std::uint64_t accepted_ = 0;
  std::uint64_t duplicates_ = 0;
  std::uint64_t rejected_ = 0;
};

} // namespace

int send_lines(const send_options& options) {
  auto input = open_input("--ndjson", options.lines);
  line_defaults defaults{options};
  const stop_signals blocked; // before the client's thread starts
  batches out{options};
  const auto while_waiting = [&out] {
    stop_if_interrupted();
    out.flush_if_due();
  };
  std::uint64_t lines = 0;
  try {
    work_progress shown{options, "sent", 0};
    while (const auto line = input.read_line(max_input_size, while_waiting)) {
      const auto text = trim_whitespace(*line);
      if (++lines > options.skip && !text.empty())
        out.add(lines, defaults.complete(text, lines));
      if (lines % most_events == 0)
        stop_if_interrupted();
      shown.advance_to(out.sent());
    }
    out.flush();
  } catch (const input_error& error) {
    return out.stop(
        {exit_usage, fmt::format("--ndjson: cannot read line {} of {}: {}",
                                 lines + 1, options.lines, error.what())});
  } catch (const failure& error) {
    return out.stop(error);
  }
  if (!options.quiet && out.sent() > 0)
    defaults.warn_of_unused();
  else if (!options.quiet)
    print_warning(fmt::format(
        "--ndjson has no events{}",
        options.skip == 0 ? ""
                          : fmt::format(" after --skip {}: it has {} lines",
                                        options.skip, lines)));
  const int code = out.finish();
  std::fflush(stdout); // a pending signal ends the process on return
  return code;
}

} // namespace postrider::app
