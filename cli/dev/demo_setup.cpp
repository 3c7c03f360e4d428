#include "cli/dev/demo_setup.hpp"

#include "cli/client/json_text.hpp"
#include "cli/dev/demo_event.hpp"
#include "store/catalog/catalog.hpp"
#include "store/catalog/endpoints/endpoints.hpp"
#include "store/catalog/tenants/tenants.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace postrider::app {

namespace {

void remove_earlier(store::catalog& catalog) {
  store::page where;
  do {
    const auto found = store::list_endpoints(catalog, demo_tenant, where);
    for (const auto& one : found.rows)
      if (one.uid.starts_with("demo-"))
        store::delete_endpoint(catalog, one.id);
    where.before = found.next;
  } while (where.before != 0);
}

receiver_rules rules_of(const demo_endpoint& endpoint,
                        const std::string& secret) {
  receiver_rules rules;
  rules.key = signing_key::parse(secret);
  if (endpoint.path == "/flaky") {
    rules.fail_rate = 0.2;
    rules.fail_below = 2; // the third attempt always arrives
  }
  return rules;
}

/// The schema is not enforced, so users can publish whatever they like.
void register_types(api_client& api) {
  constexpr auto schema_and_sample =
      R"("validate":"off","schema":{"type":"object",)"
      R"("required":["order","total","currency"],"properties":{)"
      R"("order":{"type":"string","description":"The order's id."},)"
      R"("total":{"type":"string","description":"A decimal amount."},)"
      R"("currency":{"type":"string","description":"An ISO 4217 code."}}},)"
      R"("sample":{"order":"order-17","total":"27.50","currency":"EUR"})";
  for (const auto& [name, description] : demo_types) {
    const auto answer = api.call("PUT", fmt::format("/v1/event-types/{}", name),
                                 fmt::format(R"({{"description":"{}",{}}})",
                                             description, schema_and_sample));
    if (answer.status != 200 && answer.status != 201)
      throw std::runtime_error{
          fmt::format("cannot register the event type {}: {} {} {}", name,
                      answer.status, answer.body, answer.fault)};
  }
}

} // namespace

const std::vector<demo_endpoint>& demo_endpoints() {
  static const std::vector<demo_endpoint> all{
      {"/billing", true, "Billing"},
      {"/flaky", true, "Warehouse, which sometimes returns 503"},
      {"/analytics", false, "Analytics"}};
  return all;
}

void set_up_demo(const std::string& database, api_client& api, receiver& into) {
  store::catalog catalog{database};
  store::put_tenant(catalog, demo_tenant, "Demonstration");
  remove_earlier(catalog);
  register_types(api);
  for (const auto& endpoint : demo_endpoints()) {
    const auto answer = api.post(
        "/v1/endpoints",
        fmt::format(R"({{"tenant":"{}","uid":"demo-{}","url":"{}",)"
                    R"("types":["*"],"ordering":"{}","ordering_key":"event",)"
                    R"("retry":"200ms 1s 5s","description":"{}"}})",
                    demo_tenant, endpoint.path.substr(1),
                    into.url(endpoint.path), endpoint.ordered ? "fifo" : "none",
                    endpoint.description));
    const auto secret = json_member(answer.body, "secret");
    auto rules = rules_of(endpoint, secret);
    if (answer.status != 201 || !rules.key)
      throw std::runtime_error{
          fmt::format("cannot create the endpoint {}: {} {} {}", endpoint.path,
                      answer.status, answer.body, answer.fault)};
    into.serve(endpoint.path, std::move(rules));
  }
}

} // namespace postrider::app
