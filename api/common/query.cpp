#include "api/common/query.hpp"

#include "api/auth/tenancy.hpp"
#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/common/rfc3339.hpp"
#include "api/routes.hpp"
#include "config/nearest.hpp"
#include "core/http/percent_encoding.hpp"
#include "core/text_encoding.hpp"
#include "core/timestamp.hpp"

#include <fmt/core.h>
#include <re2/re2.h>

#include <algorithm>
#include <charconv>

namespace postrider::api {

namespace {

bool is_enumerated(const route& what, const std::string& name) {
  const auto found = std::ranges::find(what.spec.query, name, &member::name);
  return found != what.spec.query.end() && is_one_of(found->schema);
}

/// At any depth, such as in the `filter` of a replay.
bool has_field(const shape& body, const std::string& name) {
  return body.schema().find('"' + name + "\":{") != std::string::npos;
}

/// For routes that ignore their query. A badly encoded value is left as it is.
std::vector<std::pair<std::string, std::string>>
lenient_parameters(std::string_view query) {
  std::vector<std::pair<std::string, std::string>> out;
  while (!query.empty()) {
    const auto pair = query.substr(0, query.find('&'));
    query.remove_prefix(std::min(pair.size() + 1, query.size()));
    const auto name = pair.substr(0, pair.find('='));
    const auto value = pair.substr(std::min(name.size() + 1, pair.size()));
    out.emplace_back(name,
                     percent_decode(value, ' ').value_or(std::string{value}));
  }
  return out;
}

/// An unescaped `+` before a UTC offset has been decoded as a space.
std::string with_offset_sign(std::string text) {
  static const RE2 lost_sign{R"((:[\d.,]+(?: | GMT)?) (\d\d))"};
  RE2::Replace(&text, lost_sign, R"(\1+\2)");
  return text;
}

std::vector<std::string> known_parameters(const route& what) {
  std::vector<std::string> out;
  for (const auto& one : what.spec.query)
    out.push_back(one.name);
  if (what.spec.page)
    out.insert(out.end(), {"limit", "cursor"});
  return out;
}

problem unknown_parameter(const std::string& name,
                          const std::vector<std::string>& names) {
  auto shown = name.substr(0, 64);
  return bad_query("the parameter `" + shown + "` is unknown"
                   + config::did_you_mean(shown, names));
}

} // namespace

problem bad_query(std::string detail) {
  return {400, "bad_query", std::move(detail)};
}

std::optional<std::string> query_values::find(std::string_view name) const {
  for (const auto& [key, value] : pairs_)
    if (key == name)
      return value;
  return {};
}

std::variant<query_values, problem> read_query(const call& of) {
  std::vector<std::string> lists;
  for (const auto& one : of.chosen->spec.query)
    if (is_list(one.schema))
      lists.push_back(one.name);
  return read_parameters(of, known_parameters(*of.chosen), lists);
}

std::variant<query_values, problem>
read_parameters(const call& of, const std::vector<std::string>& names,
                const std::vector<std::string>& lists) {
  query_values result;
  auto rest = of.query;
  while (!rest.empty()) {
    auto end = std::min(rest.find('&'), rest.size());
    auto pair = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (pair.empty())
      continue;
    auto equals = std::min(pair.find('='), pair.size());
    auto name = percent_decode(pair.substr(0, equals), ' ');
    auto value =
        percent_decode(pair.substr(std::min(equals + 1, pair.size())), ' ');
    if (!name || !value)
      return bad_query("a parameter is not percent-encoded UTF-8");
    if (std::find(names.begin(), names.end(), *name) == names.end())
      return unknown_parameter(*name, names);
    const auto trimmed = trim_pasted(*value);
    value = is_enumerated(*of.chosen, *name) ? ascii_lower(trimmed)
                                             : std::string{trimmed};
    if (value->empty())
      return bad_query("the parameter `" + *name + "` is empty");
    const auto earlier = std::ranges::find_if(
        result.pairs_, [&](const auto& one) { return one.first == *name; });
    if (earlier == result.pairs_.end())
      result.pairs_.emplace_back(std::move(*name), std::move(*value));
    else if (earlier->second == *value)
      continue;
    else if (std::ranges::count(lists, *name) > 0)
      earlier->second.append(",").append(*value);
    else
      return bad_query("the parameter `" + *name
                       + "` is specified more than once, but takes one value");
  }
  if (result.find("tenant").value_or("").find(',') != std::string::npos)
    return bad_query("the parameter `tenant` takes one value, not a list");
  if (of.who.tenant
      && std::find(names.begin(), names.end(), "tenant") != names.end()) {
    auto tenant = result.find("tenant");
    const bool given = tenant.has_value();
    if (auto refused = narrow(of, tenant))
      return *std::move(refused);
    if (!given)
      result.pairs_.emplace_back("tenant", std::move(*tenant));
  }
  return result;
}

std::optional<problem> refuse_misplaced_option(const call& of) {
  const auto& chosen = *of.chosen;
  if (chosen.method == "GET" || !chosen.spec.query.empty())
    return std::nullopt;
  const auto* body = chosen.spec.body;
  for (const auto& [name, value] : lenient_parameters(of.query)) {
    if (name == "dry_run" && parse_boolean(value) == false)
      continue;
    if (name == "tenant" && value == of.who.tenant)
      continue;
    if (chosen.spec.body_restricts && has_field(*body, name)) {
      if (of.request.body.find('"' + name + '"') == std::string::npos)
        return bad_query("`" + name + "` belongs in the request body");
    } else if (name == "dry_run") {
      return bad_query("this operation has no dry run");
    }
  }
  return std::nullopt;
}

std::optional<std::string> tenant_in_query(const call& of) {
  for (auto& [name, value] : lenient_parameters(of.query))
    if (name == "tenant" && !value.empty())
      return std::move(value);
  return std::nullopt;
}

std::optional<problem> read_integer(const query_values& query,
                                    std::string_view name, int least, int most,
                                    std::optional<int>& into) {
  const auto text = query.find(name);
  if (!text)
    return std::nullopt;
  int value = 0;
  const auto* end = text->data() + text->size();
  const auto [stop, error] = std::from_chars(text->data(), end, value);
  if (error != std::errc{} || stop != end || value < least || value > most)
    return bad_query(
        fmt::format("{} must be an integer from {} to {}", name, least, most));
  into = value;
  return std::nullopt;
}

std::optional<problem> read_span(const query_values& query,
                                 std::optional<time_ms>& since,
                                 std::optional<time_ms>& until,
                                 const char* since_name,
                                 const char* until_name) {
  for (auto [name, into] :
       {std::pair{since_name, &since}, std::pair{until_name, &until}}) {
    const auto text = query.find(name);
    if (!text)
      continue;
    const auto time = with_offset_sign(*text);
    *into = parse_time(time);
    if (!*into)
      return bad_query(
          std::string{name}.append(" ").append(timestamp_error(time)));
  }
  if (since && until && *since >= *until)
    return bad_query(std::string{until_name} + " must be later than "
                     + since_name);
  return std::nullopt;
}

std::optional<problem> read_endpoint_id(const query_values& query,
                                        std::optional<uuid>& into) {
  auto text = query.find("endpoint");
  if (!text)
    return std::nullopt;
  into = parse_endpoint_id(*text);
  if (!into)
    return bad_query("endpoint must be an id such as ep_…");
  return std::nullopt;
}

std::optional<problem> read_type_pattern(const query_values& query,
                                         std::optional<std::string>& into) {
  into = query.find("type");
  if (into && !is_type_pattern(*into))
    return bad_query(std::string{"type "} + type_pattern_rule);
  return std::nullopt;
}

} // namespace postrider::api
