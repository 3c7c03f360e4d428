#include "cli/client/problem_text.hpp"

#include "api/common/problem.hpp"
#include "cli/client/json_text.hpp"
#include "cli/client/printable.hpp"
#include "core/json/json_text.hpp"
#include "core/text/text_decoder.hpp"

#include <fmt/format.h>

namespace postrider::app {

namespace {

exit_code code_of(int status) {
  switch (status) {
  case 404:
    return exit_not_found;
  case 408:
  case 504:
    return exit_timed_out;
  case 429:
  case 503:
    return exit_unreachable;
  default:
    return status >= 400 && status < 500 ? exit_refused : exit_failed;
  }
}

std::string_view next_step(std::string_view code) {
  if (code == "unauthenticated" || code == "forbidden")
    return "try: pass the API key with --token-file FILE or "
           "POSTRIDER_TOKEN_FILE";
  if (code == "unknown_tenant")
    return "try: postrider tenants create ID";
  if (code == "count_changed")
    return "try: postrider dead-letters summary, and run it again with the "
           "count it shows";
  if (code == "not_one_receiver")
    return "try: postrider endpoints list";
  if (code == "overloaded" || code == "storage_unavailable"
      || code == "draining")
    return "try: the same command again shortly, or postrider health --ready";
  return {};
}

std::string_view describe_body(std::string_view body) {
  body = trim_whitespace(body);
  if (body.empty())
    return "an empty body";
  if (body.starts_with('<'))
    return "an HTML page";
  if (json_fault(body).empty())
    return "unrecognized JSON";
  return body.starts_with('{') ? "incomplete JSON" : "a body that is not JSON";
}

std::string_view likely_cause(int status) {
  if (status >= 300 && status < 400)
    return "redirects are not followed, so set --url to the final address";
  if (status >= 502 && status <= 504)
    return "a proxy at --url could not get a response from the node";
  if (status == 413)
    return "a proxy at --url limits the request size";
  return "does --url point to the Postrider API?";
}

/// The problem's detail and code, and a line for each of its errors.
std::string explanation(std::string_view body) {
  auto summary = json_member(body, "detail");
  std::string lines;
  const auto read = api::read_json(body);
  for (const auto& member : api::members_of(std::get<0>(read))) {
    if (member.key != "errors" || member.value.kind != api::json_kind::array)
      continue;
    for (const auto& one : api::elements_of(member.value)) {
      const auto pointer = json_member(one.text, "pointer");
      const auto code = json_member(one.text, "code");
      const auto detail = json_member(one.text, "detail");
      if (const auto repeated = api::first_error_suffix(pointer, detail);
          summary.ends_with(repeated))
        summary.resize(summary.size() - repeated.size());
      lines += "\n  ";
      // An invalid setting is in the node's file, which the detail names.
      if (!pointer.empty() || code != "invalid_setting")
        lines += (pointer.empty() ? "the body" : pointer) + ": ";
      lines += fmt::format("{} ({})", detail, code);
    }
  }
  return fmt::format("{} ({}){}", summary, json_member(body, "code"), lines);
}

} // namespace

failure unexpected_response(int status, std::string_view body) {
  return {code_of(status),
          fmt::format("unexpected response with status {} and {}: {}", status,
                      describe_body(body), likely_cause(status))};
}

std::string required_member(std::string_view body, std::string_view name) {
  auto value = json_member(body, name);
  if (value.empty())
    throw failure{exit_failed,
                  fmt::format("unexpected response without \"{}\": {}", name,
                              likely_cause(200))};
  return value;
}

std::string having(std::string_view name, std::string body) {
  if (is_json_object(body))
    for (const auto& member :
         api::members_of(std::get<0>(api::read_json(body))))
      if (member.key == name)
        return body;
  throw unexpected_response(200, body);
}

failure failure_of(int status, std::string_view body) {
  const auto code = json_member(body, "code");
  if (code.empty() || json_member(body, "title").empty())
    return unexpected_response(status, body);
  auto text = json_member(body, "title") + ": " + explanation(body);
  if (const auto id = json_member(body, "request_id");
      status >= 500 && !id.empty())
    text += fmt::format("\n  request {}", id);
  if (const auto step = next_step(code); !step.empty())
    text += fmt::format("\n{}", step);
  return {code_of(status), printable(text, true)};
}

} // namespace postrider::app
