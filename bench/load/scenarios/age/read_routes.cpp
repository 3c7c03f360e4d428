#include "bench/load/scenarios/age/read_routes.hpp"

#include "api/routes.hpp"
#include "core/public_id.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <stdexcept>

namespace postrider::app {

namespace {

/// So short that one day of a small history fills it.
constexpr std::size_t page_size = 5;
const std::string page_limit = fmt::format("limit={}", page_size);
/// The same for a route that counts rows instead of returning them.
constexpr const char* short_count = "examine=5";
/// The variant of such a route without a limit.
constexpr const char* count_of_all = "all";
/// Of a longer enumeration, only the first and the last value are tried.
constexpr std::size_t most_filter_values = 7;

nlohmann::json json_of_call(api_client& api, std::string_view method,
                            const std::string& path, std::string body = {}) {
  const auto answer = api.call(method, path, std::move(body));
  if (answer.status / 100 != 2)
    throw std::runtime_error{fmt::format("{} {}: {} {}{}", method, path,
                                         answer.status, answer.fault,
                                         answer.body)};
  return nlohmann::json::parse(answer.body);
}

std::vector<std::string> enumerated_values(const nlohmann::json& schema) {
  auto values =
      schema.value("items", schema).value("enum", std::vector<std::string>{});
  if (values.size() > most_filter_values)
    values.erase(values.begin() + 1, values.end() - 1);
  return values;
}

/// Follows the cursor until the list has ended or has given `page_size` rows.
void fill_page(api_client& api, const std::string& target,
               nlohmann::json page) {
  std::size_t rows = 0;
  while (page.contains("next_cursor") && page["next_cursor"].is_string()) {
    rows += page["data"].size();
    if (rows >= page_size)
      return;
    page = json_of_call(
        api, "GET",
        target + "&cursor=" + page["next_cursor"].get<std::string>());
  }
}

} // namespace

read_routes::read_routes(api_client& api,
                         const store::history_samples& history) {
  collect_samples(api, history);
  const auto document = json_of_call(api, "GET", "/openapi.json").at("paths");
  for (const auto& route : api::all_routes()) {
    if (route.method != "GET")
      continue;
    const std::string path{route.path};
    const auto name = "GET " + path;
    const auto none = nlohmann::json::array();
    const auto parameters =
        document.contains(path)
            ? document[path]["get"].value("parameters", none)
            : none;
    const auto paths = paths_of(path);
    // The document has no Svix routes, but they refuse unknown parameters.
    const bool paged =
        document.contains(path)
            ? parameters.dump().find("parameters/limit") != std::string::npos
            : api.call("GET", paths[0].second + '?' + page_limit).status == 200;
    const bool counts =
        parameters.dump().find(R"("name":"examine")") != std::string::npos;
    const std::string bound = paged ? page_limit : counts ? short_count : "";
    for (const auto& [label, target] : paths)
      requests_.push_back(
          {name, label,
           bound.empty() ? target : fmt::format("{}?{}", target, bound)});
    if (counts)
      requests_.push_back({name, count_of_all, paths[0].second});
    for (const auto& parameter : parameters) {
      if (parameter.value("in", "") != "query")
        continue;
      const std::string filter = parameter.at("name");
      auto values = samples_[filter];
      for (const auto& value : enumerated_values(parameter.at("schema")))
        values.emplace_back(value, value);
      for (const auto& [label, value] : values)
        requests_.push_back(
            {name, fmt::format("{}={}", filter, label),
             fmt::format("{}?{}={}{}{}", paths[0].second, filter, value,
                         bound.empty() ? "" : "&", bound)});
    }
  }
  for (const auto& [label, tenant] : samples_["tenant"])
    requests_.push_back(
        {"POST /v1/events/search", "tenant=" + label, "/v1/events/search",
         fmt::format(R"({{"tenant":"{}","text":"order","limit":5}})", tenant)});
  for (const auto& one : requests_)
    unmeasured_.insert(one.route);
}

void read_routes::collect_samples(api_client& api,
                                  const store::history_samples& history) {
  using store::aged_database;
  auto& all = samples_;
  for (const auto& [label, delivery, partition, event] : history.deliveries) {
    const delivery_ref ref{delivery, partition, salt_of(event)};
    all["event"].emplace_back(label, event_public_id(event));
    all["deliveries"].emplace_back(label, delivery_public_id(ref));
    all["attempts"].emplace_back(label, attempt_public_id(ref, 0));
    all["q"].emplace_back(label + " event", event_public_id(event));
    all["q"].emplace_back(label + " delivery", delivery_public_id(ref));
  }
  all["q"].emplace_back("text", "nothing");
  for (const std::string tenant :
       {aged_database::busy_tenant, aged_database::idle_tenant}) {
    const auto found = json_of_call(
        api, "GET", fmt::format("/api/v1/app/{}/endpoint/main", tenant));
    all["tenant"].emplace_back(tenant, tenant);
    all["endpoint"].emplace_back(tenant, found.at("id"));
  }
  all["type"] = {{"usual", aged_database::event_type}, {"unknown", "no.such"}};
  all["code"] = {{"503", "503"}};
  all["error"] = {{"timeout", "timeout"}};
  all["attempt_gte"] = {{"2", "2"}};
  all["since"] = {{"recent", history.recent_time}};
  all["until"] = {{"old", history.old_time}};
  all["operations"] = {{"recent", operation_public_id(history.operation)}};
  all["event-types"] = {all["type"][0]};
  json_of_call(api, "PUT", "/v1/event-types/" + all["type"][0].second, "{}");
  all["sources"] = {{"webhook", "bench"}};
  json_of_call(api, "PUT", "/v1/sources/bench",
               R"({"provider":"github","tenant":"idle","secret":"benchmark"})");
  const auto key =
      json_of_call(api, "POST", "/v1/api-keys", R"({"scopes":["read"]})");
  all["api-keys"].emplace_back("new", key.at("id"));
  all["events"] = all["msg"] = all["event"];
  all["tenants"] = all["app"] = all["tenant"];
  all["endpoints"] = all["endpoint"];
  all["attempt"] = all["attempts"];
  all["task"] = all["operations"];
  all["name"] = all["event-types"];
}

read_routes::samples read_routes::paths_of(std::string path) {
  const auto open = path.rfind('{');
  if (open == path.npos)
    return {{"", path}};
  const auto close = path.find('}', open);
  auto name = path.substr(open + 1, close - open - 1);
  if (name == "id") {
    const auto start = path.rfind('/', open - 2) + 1;
    name = path.substr(start, open - 1 - start);
  }
  auto all = samples_[name];
  if (all.empty())
    all = {{"unknown", "unknown"}};
  const auto heads = paths_of(path.substr(0, open));
  for (auto& sample : all) {
    const auto alike =
        std::ranges::find(heads, sample.first, &samples::value_type::first);
    sample.second = (alike == heads.end() ? heads[0] : *alike).second
                    + sample.second + path.substr(close + 1);
  }
  return all;
}

void read_routes::call_all(api_client& api, cost_ledger& ledger,
                           short_pages how) {
  for (const auto& one : requests_) {
    const auto name =
        one.variant.empty() ? one.route : one.route + " (" + one.variant + ')';
    ledger.begin_call();
    const auto answer =
        api.call(one.body.empty() ? "GET" : "POST", one.target, one.body);
    if (answer.status == 0)
      throw std::runtime_error{name + ": " + answer.fault};
    if (how == short_pages::fill && one.target.ends_with(page_limit))
      fill_page(api, one.target, nlohmann::json::parse(answer.body, {}, false));
    const auto has = [&](const char* field) {
      return answer.body.find(field) != std::string::npos;
    };
    const bool list = one.route.find('{') == std::string::npos
                      || has(R"("next_cursor")") || has(R"("iterator")");
    ledger.end_call(name, one.variant == count_of_all ? work_kind::total
                          : list                      ? work_kind::list
                                                      : work_kind::lookup);
    if (answer.status / 100 == 2)
      unmeasured_.erase(one.route);
  }
}

} // namespace postrider::app
