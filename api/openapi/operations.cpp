#include "api/openapi/operation.hpp"

#include "api/routes.hpp"

#include <algorithm>
#include <tuple>

namespace postrider::api {

namespace {

using described = std::vector<operation> (*)();

constexpr described files[] = {
    event_operations,       endpoint_operations, delivery_operations,
    dead_letter_operations, node_operations,     tenant_operations,
    key_operations,         config_operations,   event_type_operations,
    audit_operations,       replay_operations,   sample_operations,
    stats_operations,
};

std::vector<operation> gather() {
  std::vector<operation> out;
  for (const auto file : files)
    for (auto& one : file())
      out.push_back(std::move(one));
  return out;
}

} // namespace

std::span<const operation> operations() {
  static const auto all = gather();
  return all;
}

const operation* operation_of(const route& what) {
  const auto all = operations();
  const auto found =
      std::find_if(all.begin(), all.end(), [&](const operation& one) {
        return one.handle == what.handle;
      });
  return found == all.end() ? nullptr : &*found;
}

std::vector<refusal> refusals_of(const route& what, const operation& said) {
  auto out = said.refusals;
  const auto add = [&out](bool may, std::initializer_list<refusal> more) {
    if (may)
      out.insert(out.end(), more);
  };
  const bool reads = what.method == "GET";
  add(true, {{401, "unauthenticated"},
             {403, "forbidden"},
             {406, "not_acceptable"},
             {429, "rate_limited"},
             {500, "internal"},
             {503, "storage_unavailable"}});
  add(what.whose == belongs::to_filter, {{403, "tenant_mismatch"}});
  add(what.path.find('{') != what.path.npos, {{404, "not_found"}});
  add(reads || !said.query.empty(), {{400, "bad_query"}});
  add(said.page, {{400, "bad_cursor"}});
  add(!reads && what.method != "DELETE", {{415, "unsupported_media_type"}});
  add(said.body != nullptr, {{400, "malformed_json"},
                             {413, "payload_too_large"},
                             {422, "validation_failed"}});
  add(what.method == "POST" && what.handle != post_event,
      {{409, "idempotency_in_progress"},
       {409, "idempotency_answer_lost"},
       {422, "idempotency_key_reused"},
       {422, "validation_failed"}});
  add(said.versioned && !reads, {{412, "precondition_failed"}});
  const auto key = [](const refusal& one) {
    return std::tie(one.status, one.code);
  };
  std::ranges::sort(out, {}, key);
  const auto same = [&](const refusal& one, const refusal& other) {
    return key(one) == key(other);
  };
  out.erase(std::unique(out.begin(), out.end(), same), out.end());
  return out;
}

} // namespace postrider::api
