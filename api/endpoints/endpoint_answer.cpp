#include "api/endpoints/endpoint_answer.hpp"

#include "api/common/etag.hpp"
#include "api/common/views.hpp"
#include "api/portal/endpoint_rules.hpp"
#include "api/problems/condition_view.hpp"
#include "store/catalog/endpoints/current_key.hpp"

namespace postrider::api {

void answer_endpoint(call& to, int status, const store::endpoint_row& row,
                     std::string_view secret,
                     const std::vector<fault>& warnings) {
  json_writer out;
  write_endpoint(out, visible_to(to.who, row), secret, audience_of(to.who),
                 warnings);
  std::vector<header> headers{{"ETag", etag_of(row.version)}};
  if (status == 201)
    headers.push_back(
        {"Location", "/v1/endpoints/" + endpoint_public_id(row.id)});
  answer_json(to, status, std::move(out), std::move(headers));
}

std::variant<std::optional<store::endpoint_row>, problem>
make_endpoint(store::catalog& db, const std::string& tenant,
              const std::string& uid, const endpoint_fields& fields,
              const store::any_signing_key& key, store::first_state state) {
  try {
    return store::create_endpoint_with_key(db, tenant, uid, fields, key, state);
  } catch (const store::quota_reached&) {
    throw;
  } catch (const store::error& error) {
    if (!error.is_expected_conflict())
      throw;
    return problem{409,
                   "uid_taken",
                   "another endpoint of the same tenant has this uid",
                   {{"/uid", "uid_taken", "is already in use"}}};
  }
}

} // namespace postrider::api
