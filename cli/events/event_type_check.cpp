#include "cli/events/event_type_check.hpp"

#include "api/common/problem.hpp"
#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/printable.hpp"
#include "cli/client/whole_input.hpp"
#include "core/json/json_text.hpp"
#include "ingest/judged_ingest.hpp"
#include "ingest/schema/schema_rules.hpp"

#include <filesystem>

namespace postrider::app {

namespace {

struct payload_check_options : client_options {
  std::string type;
  std::string schema;
  std::string data;
  std::vector<std::string> unchecked;
};

/// An existing file wins over the other readings of its name.
std::string document_text(const std::string& option,
                          const std::string& argument) {
  std::error_code ignored;
  if (std::filesystem::exists(argument, ignored))
    return whole_input(option, argument);
  if (argument.find_first_of("{[") == 0 || json_fault(argument).empty())
    return argument;
  return whole_input(option,
                     argument.substr(argument.starts_with('@') ? 1 : 0));
}

/// A schema, and which of its keywords are passed by.
struct schema_given {
  std::string text;
  std::vector<std::string> unchecked;
};

schema_given ask_for_schema(const payload_check_options& options) {
  api_session api{options};
  const auto body = api.get("/v1/event-types/" + path_segment(options.type));
  schema_given out{"", options.unchecked};
  const auto read = api::read_json(body);
  for (const auto& member : api::members_of(std::get<0>(read))) {
    if (member.key == "schema")
      out.text = member.value.text;
    if (member.key == "unchecked")
      for (const auto& one : api::elements_of(member.value))
        out.unchecked.push_back(api::unescape(one).value_or(""));
  }
  if (out.text.empty())
    throw failure{exit_refused,
                  fmt::format("{} has no schema\ntry: postrider event-types "
                              "put {} --schema FILE",
                              options.type, options.type)};
  return out;
}

schema_given schema_of(const payload_check_options& options) {
  if (options.schema.empty() == options.type.empty())
    throw failure{exit_usage, "specify either an event type or --schema FILE\n"
                              "try: postrider event-types check --help"};
  if (options.schema.empty())
    return ask_for_schema(options);
  for (const std::string option :
       {"--url", "--token-file", "--config", "--timeout"})
    if (options.given.contains(option))
      print_warning(option + " had no effect: --schema needs no node");
  return {json_document("--schema", options.schema), options.unchecked};
}

/// One line, or a member of `errors`, for each thing that is wrong.
void show_verdict(const payload_check_options& options,
                  const std::vector<api::fault>& wrong,
                  const std::vector<api::fault>& warnings) {
  if (options.json) {
    api::json_writer out;
    out.begin_object().key("valid").boolean(wrong.empty());
    out.key("errors").begin_array();
    for (const auto& one : wrong)
      api::write_fault(out, one);
    out.end_array().key("warnings").begin_array();
    for (const auto& one : warnings)
      api::write_fault(out, one);
    out.end_array().end_object();
    fmt::print("{}\n", json_for_stdout(out.take()));
    return;
  }
  if (!options.quiet)
    for (const auto& one : warnings)
      print_warning(printable(one.pointer + ": " + one.detail));
  for (const auto& one : wrong)
    fmt::print("{}{}{}{}\n", printable(one.pointer),
               options.plain ? "\t" : ": ", printable(one.detail),
               one.schema.empty() ? ""
                                  : " (schema " + printable(one.schema) + ")");
  if (wrong.empty() && !options.quiet)
    fmt::print("good\n");
}

int check_payload(const payload_check_options& options) {
  const auto schema = schema_of(options);
  api::faults found;
  std::vector<api::fault> warnings;
  const auto rules =
      api::rules_of(schema.text, schema.unchecked, "/schema", found, &warnings);
  auto wrong = found.listed();
  if (wrong.empty() && !options.data.empty()) {
    const auto ready = payload_rules::read(rules);
    if (!ready)
      throw failure{exit_refused, "the schema is too large to validate"};
    if (auto mismatch = api::judge_payload(
            *ready, document_text("--data", options.data), "application/json"))
      wrong.push_back({"/payload" + mismatch->pointer, "schema_mismatch",
                       mismatch->detail, mismatch->schema});
  }
  show_verdict(options, wrong, warnings);
  return wrong.empty() ? exit_done : exit_not_met;
}

} // namespace

std::string json_document(const std::string& option,
                          const std::string& argument) {
  auto text = document_text(option, argument);
  if (const auto fault = json_fault(text); !fault.empty())
    throw failure{exit_usage, fmt::format("{}: {} is not JSON ({})", option,
                                          argument, fault)};
  return text;
}

void add_unchecked_option(CLI::App& command, std::vector<std::string>& into) {
  command.add_option("--unchecked", into, "Schema keywords to ignore")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("KEYWORD");
}

void add_event_type_check(CLI::App& noun, action& chosen) {
  auto [checking, given] = add_client_command<payload_check_options>(
      noun, chosen, "check",
      "Validate a payload against a schema, or check that a schema is "
      "supported",
      "  postrider event-types check order.paid --data order.json\n"
      "  postrider event-types check --schema schema.json --data order.json",
      check_payload);
  checking->add_option("type", given->type, "Event type whose schema to use")
      ->type_name("TYPE");
  checking
      ->add_option("--schema", given->schema,
                   "Local schema file; needs no running node")
      ->type_name("FILE");
  checking
      ->add_option("--data", given->data,
                   "Payload: FILE, @FILE, inline JSON, or - for standard input")
      ->type_name("FILE");
  add_unchecked_option(*checking, given->unchecked);
}

} // namespace postrider::app
