#include "api/openapi/operation.hpp"

#include "api/routes.hpp"

#include <algorithm>
#include <tuple>

namespace postrider::api {

std::vector<refusal> refusals_of(const route& what) {
  const auto& said = what.spec;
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
  add(what.method == "POST" && !said.deduplicates,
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
