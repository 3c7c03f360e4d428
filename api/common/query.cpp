#include "api/common/query.hpp"

#include "api/auth/tenancy.hpp"
#include "api/common/list.hpp"
#include "api/common/names.hpp"
#include "api/common/rfc3339.hpp"
#include "api/routes.hpp"
#include "config/nearest.hpp"
#include "core/utf8.hpp"

#include <algorithm>
#include <charconv>

namespace postrider::api {

namespace {

std::optional<std::string> decoded(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '+') {
      out += ' ';
    } else if (text[i] == '%') {
      unsigned byte = 0;
      auto* first = text.data() + i + 1;
      if (text.size() - i < 3
          || std::from_chars(first, first + 2, byte, 16).ptr != first + 2)
        return {};
      out += static_cast<char>(byte);
      i += 2;
    } else {
      out += text[i];
    }
  }
  if (find_invalid_utf8(out) != out.npos || out.find('\0') != out.npos)
    return {};
  return out;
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
  return read_parameters(of, known_parameters(*of.chosen));
}

std::variant<query_values, problem>
read_parameters(const call& of, const std::vector<std::string>& names) {
  query_values result;
  auto rest = of.query;
  while (!rest.empty()) {
    auto end = std::min(rest.find('&'), rest.size());
    auto pair = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    auto equals = std::min(pair.find('='), pair.size());
    auto name = decoded(pair.substr(0, equals));
    auto value = decoded(pair.substr(std::min(equals + 1, pair.size())));
    if (!name || !value)
      return bad_query("a parameter is not percent-encoded UTF-8");
    if (std::find(names.begin(), names.end(), *name) == names.end())
      return unknown_parameter(*name, names);
    if (value->empty())
      return bad_query("the parameter `" + *name + "` is empty");
    if (result.find(*name))
      return bad_query("the parameter `" + *name
                       + "` is specified more than once");
    result.pairs_.emplace_back(std::move(*name), std::move(*value));
  }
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
    *into = parse_rfc3339(*text);
    if (!*into)
      return bad_query(std::string{name}
                       + " must be a timestamp such as 2026-11-29T20:11:04Z");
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
    return bad_query("type must be an event type or a pattern ending in .*");
  return std::nullopt;
}

} // namespace postrider::api
