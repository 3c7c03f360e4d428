#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/problem_text.hpp"
#include "cli/client/whole_input.hpp"
#include "cli/events/send_options.hpp"
#include "core/ascii.hpp"
#include "core/crypto/base64.hpp"
#include "core/retry/retry.hpp"
#include "core/schedule.hpp"
#include "core/text/text_decoder.hpp"
#include "core/timestamp.hpp"

namespace postrider::app {

std::string payload_field(const send_options& options) {
  if (options.content_type.empty())
    return "\"payload\":"
           + json_data(options.data, ": fix it, or set another --content-type");
  const auto bytes = binary_data(options.data);
  const auto type = fold_case(options.content_type);
  if (!options.quiet
      && trim(type.substr(0, type.find(';'))) == "application/json")
    if (const auto why = json_fault(bytes); !why.empty())
      print_warning("--data is sent unchanged, but is not valid JSON: " + why);
  return fmt::format(R"("payload_base64":"{}")", encode_base64(bytes));
}

std::string endpoint_ids_field(const send_options& options) {
  api::json_writer out;
  out.begin_array();
  for (const auto& id : options.endpoints)
    out.string(id);
  out.end_array();
  return "\"endpoint_ids\":" + out.take();
}

std::string event_of(const send_options& options) {
  auto event =
      fmt::format("{{\"tenant\":{},\"type\":{}", json_quote(options.tenant),
                  json_quote(options.type));
  const auto add = [&](const char* name, const std::string& value) {
    if (!value.empty())
      event += fmt::format(",\"{}\":{}", name, json_quote(value));
  };
  add("id", options.id);
  add("ordering_key", options.ordering_key);
  add("deliver_at", options.deliver_at);
  add("expires_at", options.expires_at);
  add("payload_lifetime", options.payload_lifetime);
  add("content_type", options.content_type);
  if (!options.endpoints.empty())
    event += ',' + endpoint_ids_field(options);
  return event + ',' + payload_field(options) + '}';
}

namespace {

int send_one(const send_options& options) {
  const auto event = event_of(options);
  api_session api{options};
  // The command does its own waiting, which can be interrupted.
  const auto answer = api.call(
      "POST",
      options.immediate ? "/v1/events?wait=1ms&immediate=true" : "/v1/events",
      event);
  const auto id = required_member(answer, "id");
  if (!options.deliver_at.empty() && !options.quiet
      && json_member(answer, "duplicate") != "true")
    fmt::print(stderr, "due at {}\n", options.deliver_at);
  if (!options.wait) {
    print_object(options, answer);
    return exit_done;
  }
  try {
    return wait_for_deliveries(api, options, id);
  } catch (const failure& error) {
    throw error.with_note(id + " is stored: do not send it again");
  }
}

/// A time, or a duration from now, as RFC 3339. Empty stays empty.
std::string future_time(const char* option, const std::string& text) {
  if (text.empty())
    return {};
  if (const auto time = parse_time(text))
    return format_time(*time);
  const auto ahead = parse_duration(text, schedule_horizon);
  if (!ahead)
    throw failure{exit_usage,
                  fmt::format("{}: \"{}\" is not a valid time: it {}; or use a "
                              "duration up to 730d (15m, 24h)",
                              option, text, timestamp_error(text))};
  return format_time(std::chrono::floor<std::chrono::milliseconds>(
                         std::chrono::system_clock::now())
                     + *ahead);
}

int send(const send_options& given) {
  auto options = given;
  options.deliver_at = future_time("--deliver-at", given.deliver_at);
  options.expires_at = future_time("--expires-at", given.expires_at);
  if (!options.lines.empty())
    return send_lines(options);
  if (options.type.empty())
    throw failure{exit_usage, "an event type is required\n"
                              "try: postrider send order.paid --tenant ID"};
  if (options.tenant.empty())
    throw failure{exit_usage, "--tenant is required"};
  return options.repeat > 1 ? send_repeatedly(options) : send_one(options);
}

} // namespace

void add_send(CLI::App& root, action& chosen) {
  auto [verb, given] = add_client_command<send_options>(
      root, chosen, "send", "Publish one or more events",
      "  postrider send order.paid --tenant acme --data '{\"order\": 17}'\n"
      "  postrider send order.paid --tenant acme --data @order.json --id "
      "order-17\n"
      "  postrider send cart.reminder --tenant acme --deliver-at 2h\n"
      "  postrider send ping --tenant acme --wait\n"
      "  postrider send ping --tenant acme --repeat 1000 --rate 100\n"
      "  postrider send --ndjson events.ndjson --tenant acme",
      send);
  verb->add_option("type", given->type, "Event type, such as order.paid")
      ->type_name("TYPE");
  add_tenant_option(*verb, given->tenant)
      ->description("Tenant that owns the event");
  verb->add_option("--data", given->data,
                   "The payload: JSON, @FILE, or - for standard input")
      ->type_name("DATA");
  verb->add_option("--content-type", given->content_type,
                   "Content type of a non-JSON payload")
      ->type_name("TYPE");
  verb->add_option("--id", given->id,
                   "Your own event ID, used as the idempotency key")
      ->type_name("ID");
  verb->add_option("--ordering-key", given->ordering_key,
                   "Stream, for endpoints with --ordering-key event")
      ->type_name("KEY");
  verb->add_option("--endpoint", given->endpoints,
                   "Send only to this endpoint, by ID or uid; repeatable")
      ->allow_extra_args(false)
      ->delimiter(',')
      ->type_name("ID");
  verb->add_option("--deliver-at", given->deliver_at,
                   "Deliver at this time, or this long from now")
      ->type_name("TIME");
  verb->add_option("--expires-at", given->expires_at,
                   "Give up at this time, or this long from now")
      ->type_name("TIME");
  verb->add_option("--payload-lifetime", given->payload_lifetime,
                   "How long the payload is kept, such as 1h, or delivered")
      ->type_name("TIME");
  auto* lines =
      verb->add_option("--ndjson", given->lines,
                       "File of events in API format, one per line; - for "
                       "standard input. TYPE and the options that set the "
                       "event's fields are defaults")
          ->type_name("FILE");
  verb->add_option("--skip", given->skip, "Number of lines to skip")
      ->needs(lines)
      ->type_name("N");
  auto* repeat =
      verb->add_option("--repeat", given->repeat,
                       "Number of times to send the event")
          ->check(CLI::Range(std::uint64_t{1}, std::uint64_t{1'000'000'000}))
          ->excludes(lines)
          ->type_name("N");
  verb->add_option("--rate", given->rate, "Events per second, with --repeat")
      ->check(CLI::Range(0.001, 1e6))
      ->needs(repeat)
      ->type_name("N");
  auto* wait =
      verb->add_flag("--wait", given->wait,
                     "Wait for the deliveries to finish and print the attempts")
          ->excludes(lines);
  verb->add_flag("--immediate", given->immediate,
                 "Pass the queue, and wait only for the first attempts")
      ->needs(wait)
      ->excludes(repeat);
  add_duration_option(
      *verb, "--wait-limit", given->wait_limit,
      "Exit with code 124 after waiting this long (default 60s)")
      ->needs(wait);
}

} // namespace postrider::app
