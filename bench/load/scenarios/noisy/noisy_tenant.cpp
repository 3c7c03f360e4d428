#include "bench/load/scenarios/noisy/noisy_tenant.hpp"

#include "bench/load/scenarios/https/certificate_authority.hpp"
#include "store/bench/bench_rows.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <stdexcept>

namespace postrider::app {

namespace {

using namespace std::chrono_literals;

nlohmann::json require_success(const api_answer& answer) {
  if (answer.status / 100 != 2)
    throw std::runtime_error{fmt::format("cannot set up the load: {} {}{:.500}",
                                         answer.status, answer.fault,
                                         answer.body)};
  return nlohmann::json::parse(answer.body);
}

std::string tenant_key(bench_stage& stage, const std::string& tenant) {
  api_client admin{stage.node().api_url(), stage.api_key()};
  const nlohmann::json wanted{
      {"name", "noisy"}, {"tenant", tenant}, {"scopes", {"ingest", "manage"}}};
  std::string key =
      require_success(admin.post("/v1/api-keys", wanted.dump())).at("key");
  api_client api{stage.node().api_url(), key};
  // A new key can take a second to work.
  for (int i = 0; i < 50 && api.call("GET", "/v1/session").status != 200; ++i)
    stage.pause(100ms);
  return key;
}

/// Creates the endpoint with the largest client key that the API accepts, and
/// returns its size.
int create_with_largest_key(api_client& api, nlohmann::json endpoint) {
  certificate_authority authority;
  api_answer answer;
  int tried = 0;
  for (const int bits : {16384, 12288, 8192, 6144, 4096}) {
    const auto [certificate, key] = authority.issue_client(bits);
    endpoint["client_certificate"] = {{"certificate", certificate},
                                      {"key", key}};
    answer = api.post("/v1/endpoints", endpoint.dump());
    tried = bits;
    if (answer.status != 422)
      break;
  }
  require_success(answer);
  return tried;
}

} // namespace

std::string portal_token(bench_stage& stage, const std::string& tenant) {
  api_client admin{stage.node().api_url(), stage.api_key()};
  const auto path = "/v1/tenants/" + tenant;
  require_success(admin.call("PUT", path, "{}"));
  return require_success(admin.post(path + "/portal", "{}")).at("token");
}

noisy_tenant create_noisy_tenant(bench_stage& stage, const std::string& id,
                                 const noisy_load& load,
                                 const std::string& url) {
  noisy_tenant made;
  auto& tokens = made.tokens;
  tokens[noisy_caller::portal] = portal_token(stage, id);
  tokens[noisy_caller::key] = tenant_key(stage, id);
  tokens[noisy_caller::provider] = stage.signing_keys().front().text();

  api_client creator{stage.node().api_url(), tokens[load.creator]};
  for (const auto& fields : load.fields) {
    auto endpoint = nlohmann::json::parse(fields);
    endpoint["url"] = url;
    if (!endpoint.contains("types"))
      endpoint["types"] = {"*"};
    if (load.receiver == noisy_receiver::closing_tls)
      made.key_bits = create_with_largest_key(creator, endpoint);
    else
      require_success(creator.post("/v1/endpoints", endpoint.dump()));
  }
  store::bench_rows{stage.database_url()}.copy_endpoints(id, load.endpoints,
                                                         stage.secret_key());

  api_client api{stage.node().api_url(), tokens[noisy_caller::key]};
  if (!load.history.empty())
    require_success(api.post("/v1/events/batch", load.history));
  if (load.sender == noisy_caller::provider) {
    const nlohmann::json source{{"tenant", id},
                                {"provider", "token"},
                                {"secret", tokens[noisy_caller::provider]}};
    require_success(api.call("PUT", "/v1/sources/noisy", source.dump()));
  }
  return made;
}

} // namespace postrider::app
