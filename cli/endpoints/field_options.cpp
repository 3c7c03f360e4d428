#include "cli/endpoints/field_options.hpp"

#include "cli/client/client_command.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/whole_input.hpp"
#include "config/secret.hpp"
#include "core/crypto/ca_bundle.hpp"
#include "core/endpoint_field_table.hpp"
#include "core/ordering/ordering_key.hpp"
#include "core/text/text_decoder.hpp"

#include <memory>

namespace postrider::app {

namespace {

void write_headers(api::json_writer& out,
                   const std::vector<std::string>& headers) {
  if (headers.empty())
    return;
  std::set<std::string> names;
  out.key("headers").begin_object();
  for (const auto& one : headers) {
    const auto colon = one.find(':');
    if (colon == std::string::npos)
      throw failure{exit_usage, fmt::format("--header: \"{}\" is not a valid "
                                            "header: expected \"Name: value\"",
                                            one)};
    const std::string name{trim_whitespace(one.substr(0, colon))};
    if (!names.insert(fold_case(name)).second)
      throw failure{exit_refused,
                    fmt::format("--header {} is given more than once: join the "
                                "values with commas",
                                name)};
    out.key(name);
    const auto value = one.find_first_not_of(" \t", colon + 1);
    if (value == std::string::npos)
      out.null();
    else
      out.string(one.substr(value));
  }
  out.end_object();
}

/// An option's parsed value, in the member that suits the field's type.
struct option_value {
  std::string text;
  std::vector<std::string> list;
  std::optional<int> integer;
  std::chrono::milliseconds duration{0};
  const CLI::Option* option = nullptr;
};

template <class T>
CLI::Option* add_field_option(CLI::App& command, const endpoint_field& field,
                              option_value& into) {
  const std::string name{field.option};
  const std::string help{field.help};
  if constexpr (std::is_same_v<T, std::vector<header>>)
    return command
        .add_option(name, into.list,
                    help + ", \"Name: value\"; omit the value to remove one")
        ->allow_extra_args(false)
        ->type_name("HEADER");
  if constexpr (std::is_same_v<T, std::vector<std::string>>)
    return command.add_option(name, into.list, help)
        ->delimiter(',')
        ->allow_extra_args(false)
        ->type_name("TYPE");
  if (field.kind == text_kind::members)
    return command
        .add_option(name, into.list, help + "; NAME alone removes one")
        ->allow_extra_args(false)
        ->type_name("NAME=VALUE");
  if (field.kind == text_kind::batch)
    return command.add_option(name, into.list, help + "; none resets it")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->type_name("NAME=VALUE");
  if (field.is_object())
    return command
        .add_option(name, into.text, help + ": JSON or @FILE; none resets it")
        ->type_name("JSON");
  // A duration that may be 0 is sent as text.
  if constexpr (std::is_same_v<T, std::chrono::milliseconds>)
    return field.min == 0
               ? command.add_option(name, into.text, help)
                     ->type_name("DURATION")
               : add_duration_option(command, name, into.duration, help);
  if (std::is_same_v<T, int> && !field.nullable())
    return command.add_option(name, into.integer, help)->type_name("N");
  auto* option = command.add_option(
      name, into.text, field.nullable() ? help + "; none resets it" : help);
  if constexpr (std::is_same_v<T, bool>)
    return option->check(one_of({"true", "false"}));
  if constexpr (std::is_arithmetic_v<T>)
    return option->check(number_or_none())->type_name("N");
  if (field.kind == text_kind::choice) {
    std::vector<std::string> choices;
    choices.reserve(field.choices.size() + 1);
    for (const auto choice : field.choices)
      choices.push_back(fold_case(choice));
    if (field.nullable())
      choices.emplace_back("none");
    option->check(one_of(choices));
  }
  if (field.kind == text_kind::ordering_key)
    option->check([](const std::string& text) {
      return canonical_ordering_key(trim_whitespace(text))
                 ? ""
                 : "must be endpoint, event, header:NAME or json:/POINTER";
    });
  if (field.kind == text_kind::certificates)
    return option->type_name("FILE");
  return option->type_name(field.kind == text_kind::url ? "URL" : "TEXT");
}

/// Takes NAME=VALUE pairs, a number of events, JSON or `none`.
void write_batch_option(api::json_writer& out, std::vector<std::string> parts) {
  const auto whole = fmt::format("{}", fmt::join(parts, ","));
  if (fold_case(whole) == "none") {
    out.key("batch").null();
  } else if (trim_whitespace(whole).starts_with('{')) {
    out.key("batch").raw(json_option("--batch", whole));
  } else {
    for (auto& part : parts)
      if (part.find_first_not_of(" 0123456789") == std::string::npos)
        part.insert(0, "max_events=");
    write_member_options(out, "batch", parts);
  }
}

/// Checked here too, since JSON cannot carry a binary file, and a private key
/// should not leave the machine.
std::string read_ca_file(std::string_view option, const std::string& name) {
  const auto file = config::read_secret_file(
      name, config::process_environment(), ca_bundle::max_input_size);
  if (!file.fault.empty())
    throw failure{exit_usage, fmt::format("{} {}", option, file.fault)};
  auto read = read_ca_bundle(file.text, "");
  if (const auto* why = std::get_if<std::string>(&read))
    throw failure{exit_refused, fmt::format("{}: {} {}", option, name, *why)};
  return std::get<ca_bundle>(std::move(read)).pem;
}

template <class T>
void write_option(api::json_writer& out, const endpoint_field& field,
                  const option_value& given) {
  if (std::is_same_v<T, std::vector<header>>) {
    write_headers(out, given.list);
  } else if (field.kind == text_kind::members && !given.list.empty()) {
    write_member_options(out, field.name, given.list);
  } else if (field.kind == text_kind::batch && !given.list.empty()) {
    write_batch_option(out, given.list);
  } else if (!given.list.empty()) {
    out.key(field.name).begin_array();
    for (const auto& item : given.list)
      out.string(item);
    out.end_array();
  } else if (given.integer) {
    out.key(field.name).number(*given.integer);
  } else if (given.duration.count() > 0) {
    out.key(field.name).seconds(given.duration.count());
  } else if (std::is_same_v<T, bool> && !given.text.empty()) {
    out.key(field.name).raw(given.text);
  } else if (field.nullable() && fold_case(given.text) == "none") {
    out.key(field.name).null();
  } else if (field.is_object() && given.option->count() > 0) {
    out.key(field.name).raw(json_option(std::string{field.option}, given.text));
  } else if (field.kind == text_kind::certificates && !given.text.empty()) {
    out.key(field.name).string(read_ca_file(field.option, given.text));
  } else if (std::is_arithmetic_v<T>) {
    write_number_or_none(out, field.name, given.text);
  } else if (std::is_same_v<T, std::string> && field.kind == text_kind::plain
             && given.option->count() > 0) {
    out.key(field.name).string(given.text); // even if empty
  } else {
    out.text_if(field.name, given.text);
  }
}

} // namespace

void write_member_options(api::json_writer& out, std::string_view field,
                          const std::vector<std::string>& members) {
  out.key(field).begin_object();
  for (const auto& one : members) {
    const auto equals = one.find('=');
    out.key(trim_whitespace(one.substr(0, equals)));
    if (equals == std::string::npos)
      out.null();
    else
      out.string(one.substr(equals + 1));
  }
  out.end_object();
}

std::string read_option_file(const std::string& option,
                             const std::string& name) {
  const auto content =
      config::read_secret_file(name, config::process_environment());
  if (!content.fault.empty())
    throw failure{exit_usage, fmt::format("{} {}", option, content.fault)};
  return content.text;
}

std::string with_auth_file(std::string object, const std::string& file) {
  if (file.empty())
    return object;
  const auto auth =
      file == "none" ? "null" : read_option_file("--auth-file", file);
  if (const auto why = json_fault(auth); !why.empty())
    throw failure{
        exit_usage,
        fmt::format("--auth-file: {} is not valid JSON: {}", file, why)};
  object.pop_back();
  return object + (object.size() > 1 ? "," : "") + "\"auth\":" + auth + "}";
}

std::vector<field_writer> add_field_options(CLI::App& command, bool creating) {
  std::vector<field_writer> writers;
  const auto add = [&]<class T>(endpoint_field field, const std::optional<T>&) {
    const bool positional = creating && field.name == "url";
    if (positional)
      field.option = "target";
    const auto value = std::make_shared<option_value>();
    value->option =
        add_field_option<T>(command, field, *value)->required(positional);
    writers.emplace_back([field, value](api::json_writer& out) {
      write_option<T>(out, field, *value);
    });
  };
  for_each_endpoint_field(add, endpoint_fields{});
  return writers;
}

} // namespace postrider::app
