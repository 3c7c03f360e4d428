#include "tests/api/described.hpp"

#include <nlohmann/json.hpp>

// Valijson puts these into std::optional before their iterators are complete.
// Without the specializations, that makes nlohmann/json try them as ranges.
namespace valijson::adapters {
class NlohmannJsonArray;
class NlohmannJsonObject;
} // namespace valijson::adapters
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonArray> {};
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonObject> {};

#include <valijson/adapters/nlohmann_json_adapter.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validation_results.hpp>
#include <valijson/validator.hpp>

#include <algorithm>
#include <map>

namespace postrider::testing {

namespace {

using nlohmann::json;

constexpr auto date_time =
    R"(^\d{4}-(?!02-3|(0[469]|11)-31)(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01]))"
    R"(T([01]\d|2[0-3])(:[0-5]\d){2}(\.\d+)?Z$)";

/// True when `path` is what the template means; the fewer holes the better.
bool fits(std::string_view path, std::string_view pattern) {
  while (!pattern.empty()) {
    const auto end = std::min(path.find('/', 1), path.size());
    const auto until = std::min(pattern.find('/', 1), pattern.size());
    const auto part = pattern.substr(0, until);
    if (path.size() < 2
        || (part.find('{') == part.npos && part != path.substr(0, end)))
      return false;
    path.remove_prefix(end);
    pattern.remove_prefix(until);
  }
  return path.empty();
}

const json& found(const json& document, const json& what) {
  const auto at = what.find("$ref");
  return at == what.end() ? what
                          : document.at(json::json_pointer{
                              at->get<std::string>().substr(1)});
}

/// The schema without references, and closed: what is not in it is a fault.
json whole(const json& document, const json& schema) {
  if (schema.is_array()) {
    auto out = json::array();
    for (const auto& one : schema)
      out.push_back(whole(document, one));
    return out;
  }
  if (!schema.is_object())
    return schema;
  if (schema.contains("$ref"))
    return whole(document, found(document, schema));
  auto out = json::object();
  for (const auto& [name, value] : schema.items())
    out[name] = whole(document, value);
  if (out.value("type", json{}) == "object" && out.contains("properties")
      && !out.contains("additionalProperties"))
    out["additionalProperties"] = false;
  // valijson caches a pattern, but compiles a format anew for every value.
  if (out.value("format", json{}) == "date-time" && !out.contains("pattern")) {
    out.erase("format");
    out["pattern"] = date_time;
  }
  return out;
}

/// Compiling takes far longer than a request, so each schema is compiled once.
/// All callers pass the document of this build.
const valijson::Schema& compiled(const json& document, const json& schema) {
  thread_local std::map<std::string, valijson::Schema> cache;
  const auto [entry, added] = cache.try_emplace(schema.dump());
  if (added)
    valijson::SchemaParser{}.populateSchema(
        valijson::adapters::NlohmannJsonAdapter{whole(document, schema)},
        entry->second);
  return entry->second;
}

std::string faults_of(const valijson::Schema& rules, const json& value) {
  thread_local valijson::Validator validator; // caches regular expressions
  valijson::ValidationResults results;
  if (validator.validate(rules, valijson::adapters::NlohmannJsonAdapter{value},
                         &results))
    return "";
  std::string out;
  for (valijson::ValidationResults::Error error; results.popError(error);) {
    for (const auto& step : error.context)
      out += step;
    out += ": " + error.description + "\n";
  }
  return out + value.dump(2);
}

bool by_server(const std::string& code) {
  constexpr std::string_view codes[] = {
      "malformed_request", "request_timeout",    "uri_too_long",
      "headers_too_large", "expectation_failed", "version_not_supported",
      "not_implemented",   "method_not_allowed"};
  return std::ranges::find(codes, code) != std::end(codes);
}

std::string undescribed_problem(const json& document, const json& said,
                                const json& body) {
  const auto& schema =
      said.at("content").at("application/problem+json").at("schema");
  const auto codes = said.at("x-codes");
  if (std::ranges::find(codes, body.at("code")) == codes.end())
    return "the code " + body.at("code").dump() + " is none of " + codes.dump();
  return faults_of(compiled(document, schema), body);
}

} // namespace

const json* described_call(const json& document, std::string_view method,
                           std::string_view target) {
  const auto path = target.substr(0, target.find('?'));
  std::string name{method};
  std::ranges::transform(name, name.begin(),
                         [](char c) { return static_cast<char>(c | 0x20); });
  const json* best = nullptr;
  bool exact = false;
  for (const auto& [pattern, calls] : document.at("paths").items())
    if (!exact && fits(path, pattern) && calls.contains(name)) {
      best = &calls.at(name);
      exact = pattern == path;
    }
  return best;
}

std::string undescribed(const json& document, std::string_view method,
                        std::string_view target, const raw_answer& answer) {
  const auto* call = described_call(document, method, target);
  if (!call)
    return "";
  const bool refused =
      answer.find("content-type") == "application/problem+json";
  const auto body = refused ? json::parse(answer.body) : json{};
  if (refused && by_server(body.at("code")))
    return "";
  const auto& answers = call->at("responses");
  const auto status = std::to_string(answer.status);
  if (!answers.contains(status))
    return "the status " + status + " is none of its own";
  const auto& said = found(document, answers.at(status));
  if (refused)
    return undescribed_problem(document, said, body);
  if (!said.contains("content"))
    return answer.body.empty() ? "" : "it has a body";
  const auto& types = said.at("content");
  return types.contains("*/*")
             ? ""
             : faults_of(
                 compiled(document, types.at("application/json").at("schema")),
                 json::parse(answer.body));
}

} // namespace postrider::testing
