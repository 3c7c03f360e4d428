#include "cli/import/import_report.hpp"

#include "cli/client/printable.hpp"
#include "cli/options.hpp"
#include "core/json/json_writer.hpp"
#include "node/process/exit_code.hpp"

#include <fmt/format.h>

namespace postrider::app {

import_report::import_report(const import_options& options)
    : options_{options}, progress_{options, "endpoints read:", 0} {}

void import_report::count(const std::string& kind, const std::string& outcome) {
  ++counts_[kind][outcome];
  any_accepted_ = any_accepted_ || outcome != "rejected";
  if (kind == "endpoints")
    ++endpoints_;
  progress_.advance_to(endpoints_);
}

void import_report::problem(const import_place& place, std::string_view what,
                            const std::string& cause) {
  ++problems_;
  progress_.clear();
  if (!options_.json)
    return fmt::print(stderr, "{}: {}: {}\n", printable(place.label), what,
                      printable(cause));
  api::json_writer out;
  out.begin_object().key("item").string(place.label);
  if (place.line != 0)
    out.key("line").number(static_cast<std::int64_t>(place.line));
  out.key("problem").string(what).key("cause").string(cause);
  fmt::print("{}\n", json_for_stdout(out.end_object().take()));
}

int import_report::finish(bool complete) {
  progress_.clear();
  if (generated_secrets_ > 0 && !options_.quiet)
    print_warning(fmt::format("new endpoints without a secret get a generated "
                              "one, which their receivers do not know: {}",
                              generated_secrets_));
  api::json_writer json;
  json.begin_object().key("dry_run").boolean(options_.dry_run);
  json.key("complete").boolean(complete);
  std::string text;
  std::string plain;
  for (const auto* kind : {"event_types", "tenants", "endpoints"}) {
    std::vector<std::string> parts;
    json.key(kind).begin_object();
    for (const auto* outcome :
         {"created", "updated", "unchanged", "differs", "rejected"}) {
      const auto number = counts_[kind][outcome];
      json.key(outcome).number(number);
      plain += fmt::format("{}\t{}\t{}\n", kind, outcome, number);
      if (number > 0)
        parts.push_back(fmt::format("{} {}", outcome, number));
    }
    json.end_object();
    if (!parts.empty())
      text += fmt::format("{}: {}\n", kind, fmt::join(parts, ", "));
  }
  json.key("generated_secrets").number(generated_secrets_);
  json.key("problems").number(problems_).end_object();
  if (text.empty() && complete)
    text = "there is nothing to import\n";
  if (options_.dry_run)
    text += "dry run: nothing was changed\n";
  fmt::print("{}", options_.json    ? json.take() + '\n'
                   : options_.plain ? plain
                                    : text);
  if (problems_ == 0)
    return exit_done;
  return any_accepted_ ? exit_partly : exit_refused;
}

} // namespace postrider::app
